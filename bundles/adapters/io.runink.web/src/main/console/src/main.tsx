import "./look/tokens.css";
import "./look/console.css";
import "./look/screens.css";
import { render } from "preact";
import { useEffect } from "preact/hooks";
import { address } from "./address";
import { useAnswer } from "./api";
import { keys } from "./keys";
import { live } from "./live";
import { me } from "./me";
import type { Me } from "./model";
import { Boundary } from "./parts/boundary";
import { Panel } from "./parts/find";
import { theme, Top } from "./parts/frame";
import { Shapes } from "./parts/marks";
import { panel } from "./parts/panel";
import { screen } from "./screens";

function Page() {
  const known = useAnswer<Me>("me");
  useEffect(() => {
    if (known.data) me.value = known.data;
  }, [known.data]);
  const { path } = address.value;
  const place = path.join("/");
  useEffect(() => scrollTo(0, 0), [place]);
  const Screen = screen(path);
  return (
    <>
      <Shapes />
      <a class="skip" href="#main" onClick={skip}>Skip to main content</a>
      <Boundary><Top /></Boundary>
      <main id="main" tabIndex={-1}><Boundary key={place}><Screen path={path} /></Boundary></main>
      <Boundary key={panel.value}><Panel /></Boundary>
    </>
  );
}

/** Moves the focus explicitly, because the URL fragment is used for routing. */
function skip(event: Event): void {
  event.preventDefault();
  document.getElementById("main")?.focus();
}

theme();
keys();
live();
const page = document.getElementById("page");
if (page) render(<Page />, page);

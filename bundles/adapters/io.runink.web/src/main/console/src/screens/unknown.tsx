import { to } from "../address";
import { Head } from "../parts/frame";
import { None } from "../parts/say";

/** The page for an unknown URL, such as one that was truncated when it was copied. */
export function Unknown() {
  return (
    <>
      <Head title="Page not found" />
      <div class="block"><None>The URL may be incomplete. Go to <a href={to([])}>Today</a> for recent activity.</None></div>
    </>
  );
}

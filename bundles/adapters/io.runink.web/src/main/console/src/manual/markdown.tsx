import type { MarkedToken, Token, Tokens } from "marked";
import { h, type ComponentChild } from "preact";
import { anchor, resolve } from "./links";

/** Renders Markdown tokens as elements. No HTML is ever parsed: markup in a page appears as text. */
export function render(tokens: readonly Token[], file: string): ComponentChild[] {
  return tokens.map((it) => element(it as MarkedToken, file));
}

function element(token: MarkedToken, file: string): ComponentChild {
  const children = "tokens" in token ? render(token.tokens, file) : null;
  switch (token.type) {
    case "heading":
      return h(`h${token.depth}`, { "data-anchor": anchor(token.text), tabIndex: -1 }, children);
    case "paragraph":
      return <p>{children}</p>;
    case "blockquote":
    case "em":
    case "strong":
      return h(token.type, null, children);
    case "codespan":
      return <code>{token.text}</code>;
    case "code":
      return <pre tabIndex={0}><code>{token.text}</code></pre>;
    case "list": {
      const items = token.items.map((it) => <li>{render(it.tokens, file)}</li>);
      return token.ordered ? <ol start={Number(token.start)}>{items}</ol> : <ul>{items}</ul>;
    }
    case "table":
      return table(token, file);
    case "link": {
      const href = resolve(file, token.href);
      return href === null ? children : <a href={href}>{children}</a>;
    }
    case "image":
      return <img src={resolve(file, token.href) ?? undefined} alt={token.text} />;
    case "escape":
    case "text":
      return children ?? token.text;
    default:
      return token.raw.startsWith("<!--") ? null : token.raw;
  }
}

function table({ header, rows }: Tokens.Table, file: string): ComponentChild {
  const row = (cells: readonly Tokens.TableCell[]) => <tr>{cells.map((it) => h(it.header && it.text ? "th" : "td", null, render(it.tokens, file)))}</tr>;
  return <div class="table" tabIndex={0}><table><thead>{row(header)}</thead><tbody>{rows.map(row)}</tbody></table></div>;
}

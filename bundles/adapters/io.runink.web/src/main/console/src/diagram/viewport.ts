import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { NODE, type Layout, type Point } from "./layout";

const MAX_SCALE = 2;
/** A diagram does not open smaller than this, so that its labels are legible. */
const LEGIBLE_SCALE = 0.75;
/** Rendering 1,800 nodes takes about a second, so larger diagrams render only what is near the viewport. */
const RENDER_ALL_LIMIT = 300;
/** The scroll position is tracked in steps of this many pixels, to avoid rendering on every scroll event. */
const TILE = 256;

/**
 * Zooms a drawing inside a scrolling element. Panning is native scrolling, which covers touch, wheels and focus.
 *
 * @param selected the node to keep in view
 */
export function useViewport({ width, height, centers }: Layout, selected: string | null | undefined) {
  const ref = useRef<HTMLDivElement>(null);
  // After zooming, the drawing's point `anchor` must be at `offset` in the element.
  const [view, setView] = useState<{ scale: number; anchor?: Point; offset?: Point; manual?: boolean }>({ scale: 0 });
  const { scale } = view;
  const { innerWidth, innerHeight } = window;
  const [tileX, setTileX] = useState(0);
  const [tileY, setTileY] = useState(0);
  const fitWidth = () => Math.min(1, ((ref.current?.clientWidth ?? width) - 1) / width);
  const fitAll = () => Math.min(fitWidth(), ref.current ? (parseFloat(getComputedStyle(ref.current).maxHeight) - 3) / height : 1);

  useLayoutEffect(() => {
    const automatic = () => ({ scale: Math.max(LEGIBLE_SCALE, fitWidth()) });
    const resized = () => setView((it) => (it.manual ? it : automatic()));
    setView(automatic());
    // Resizing the drawing within the observer's callback would raise a loop error.
    const observer = new ResizeObserver(() => requestAnimationFrame(resized));
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, [width]);
  useLayoutEffect(() => {
    if (view.anchor && view.offset) ref.current?.scrollTo(view.anchor.x * scale - view.offset.x, view.anchor.y * scale - view.offset.y);
  }, [view]);
  useLayoutEffect(() => {
    const element = ref.current;
    const center = centers.get(selected ?? "");
    if (!element || !center) return;
    const left = center.x * scale - element.clientWidth / 2;
    const top = center.y * scale - element.clientHeight / 2;
    if (2 * Math.abs(left - element.scrollLeft) > element.clientWidth - NODE.width * scale) element.scrollLeft = left;
    if (2 * Math.abs(top - element.scrollTop) > element.clientHeight - NODE.height * scale) element.scrollTop = top;
  }, [selected, centers, view.manual ? null : scale]);

  function zoom(factor: number, pointer?: MouseEvent): void {
    const frame = ref.current?.getBoundingClientRect();
    const drawing = ref.current?.firstElementChild?.getBoundingClientRect();
    if (!frame || !drawing) return;
    const { x, y } = pointer ?? { x: frame.x + frame.width / 2, y: frame.y + frame.height / 2 };
    setView({
      scale: Math.min(MAX_SCALE, Math.max(Math.min(LEGIBLE_SCALE, fitAll()), scale * factor)),
      anchor: { x: (x - drawing.x) / scale, y: (y - drawing.y) / scale },
      offset: { x: x - frame.x, y: y - frame.y },
      manual: true,
    });
  }

  /** Returns whether the rectangle between two points of the drawing must be rendered. */
  function visible(a: Point | undefined, b = a): boolean {
    const overlaps = (from: number, to: number, tile: number, size: number) => Math.max(from, to) * scale >= (tile - 1) * TILE && Math.min(from, to) * scale <= (tile + 2) * TILE + size;
    return centers.size <= RENDER_ALL_LIMIT || (a !== undefined && b !== undefined && overlaps(a.x, b.x, tileX, innerWidth) && overlaps(a.y, b.y, tileY, innerHeight));
  }

  const handlers = {
    onScroll() {
      setTileX(Math.floor((ref.current?.scrollLeft ?? 0) / TILE));
      setTileY(Math.floor((ref.current?.scrollTop ?? 0) / TILE));
    },
    // Browsers report a pinch on a trackpad as Ctrl and the wheel.
    onWheel(event: WheelEvent) {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      zoom(Math.exp(-event.deltaY / 300), event);
    },
    onPointerDown(event: PointerEvent) {
      if (event.pointerType === "mouse" && event.button === 0 && event.target instanceof SVGSVGElement) ref.current?.setPointerCapture(event.pointerId);
    },
    onPointerMove(event: PointerEvent) {
      if (ref.current?.hasPointerCapture(event.pointerId)) ref.current.scrollBy(-event.movementX, -event.movementY);
    },
  };
  return { ref, scale, visible, zoom, fit: () => setView({ scale: fitAll(), manual: true }), handlers };
}

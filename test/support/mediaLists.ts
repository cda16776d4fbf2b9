// A list of media queries matches if one of them does; happy-dom asks for all of them.
// A process loads this file once. A setup file runs before each test file, and would wrap its own wrapper.

const matchOne = window.matchMedia.bind(window);
window.matchMedia = (list) =>
  Object.defineProperty(matchOne(list), "matches", {
    configurable: true,
    get: () => list.split(",").some((query) => matchOne(query).matches),
  });

// happy-dom ignores the signal that ends listening to such a list. The window would keep each page that a test has rendered.
const lists: MediaQueryList = Object.getPrototypeOf(matchOne("all"));
const listen = lists.addEventListener;
lists.addEventListener = function (
  this: MediaQueryList,
  type: string,
  listener: EventListenerOrEventListenerObject,
  options?: boolean | AddEventListenerOptions,
) {
  listen.call(this, type, listener, options);
  if (typeof options !== "object") return;
  options.signal?.addEventListener("abort", () => this.removeEventListener(type, listener));
};

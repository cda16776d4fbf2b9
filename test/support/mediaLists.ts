// A list of media queries matches if one of them does; happy-dom asks for all of them.
// A process loads this file once. A setup file runs before each test file, and would wrap its own wrapper.

const matchOne = window.matchMedia.bind(window);
window.matchMedia = (list) =>
  Object.defineProperty(matchOne(list), "matches", {
    configurable: true,
    get: () => list.split(",").some((query) => matchOne(query).matches),
  });

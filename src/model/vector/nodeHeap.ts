/** A heap of graph nodes by score, in typed arrays for speed. If scores are equal, the older node is better. */

/** A heap of graph nodes. If `isBestFirst` is true, the best node is on top, else the worst node. */
export class NodeHeap {
  readonly #isBestFirst: boolean;
  #nodes = new Int32Array(64);
  #scores = new Float32Array(64);
  #size = 0;

  constructor(isBestFirst: boolean) {
    this.#isBestFirst = isBestFirst;
  }

  get size(): number {
    return this.#size;
  }

  /** The node on top. Like `topScore`, it has no meaning if the heap is empty. */
  get top(): number {
    return this.#nodes[0] ?? 0;
  }

  get topScore(): number {
    return this.#scores[0] ?? 0;
  }

  clear(): void {
    this.#size = 0;
  }

  push(node: number, score: number): void {
    if (this.#size === this.#nodes.length) this.#grow();
    let index = this.#size;
    this.#size += 1;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!this.#isAbove(node, score, parent)) break;
      this.#move(parent, index);
      index = parent;
    }
    this.#nodes[index] = node;
    this.#scores[index] = score;
  }

  pop(): void {
    this.#size -= 1;
    const size = this.#size;
    const [node, score] = [this.#nodes[size] ?? 0, this.#scores[size] ?? 0];
    let index = 0;
    for (let child = 1; child < size; child = 2 * index + 1) {
      const right = child + 1;
      if (right < size && this.#isAbove(this.#nodes[right] ?? 0, this.#scores[right] ?? 0, child)) child = right;
      if (this.#isAbove(node, score, child)) break;
      this.#move(child, index);
      index = child;
    }
    this.#nodes[index] = node;
    this.#scores[index] = score;
  }

  /** True if `node` is better than the node on top: its score is higher, or equal and the node is older. */
  isBetterThanTop(node: number, score: number): boolean {
    const top = this.topScore;
    return score > top || (score === top && node < this.top);
  }

  /** True if `node` belongs above the node at `index` in the heap. */
  #isAbove(node: number, score: number, index: number): boolean {
    const [otherNode, otherScore] = [this.#nodes[index] ?? 0, this.#scores[index] ?? 0];
    const isBetter = score > otherScore || (score === otherScore && node < otherNode);
    return isBetter === this.#isBestFirst;
  }

  #move(from: number, to: number): void {
    this.#nodes[to] = this.#nodes[from] ?? 0;
    this.#scores[to] = this.#scores[from] ?? 0;
  }

  #grow(): void {
    const nodes = new Int32Array(2 * this.#nodes.length);
    nodes.set(this.#nodes);
    const scores = new Float32Array(nodes.length);
    scores.set(this.#scores);
    [this.#nodes, this.#scores] = [nodes, scores];
  }
}

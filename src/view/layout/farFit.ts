/**
 * Places on a ring of which some replicas are far away. Each of those moves outwards, and the whole is fitted to the
 * stage again, so the others move together. A stage without room for that shows less of the distance, or none.
 */
import { present } from "../../base/assert.ts";
import { ZERO } from "../../base/units.ts";
import type { Stand } from "./belongings.ts";
import { LAST_STEP } from "./distances.ts";
import { bestFit, type StageFit } from "./fit.ts";
import { type Box, boundsOf, centreOf, type Point, within } from "./geometry.ts";
import { FEW } from "./plans.ts";
import { ringAngle } from "./ring.ts";
import { membersKey, type StageCast, type StageMembers } from "./stageCast.ts";
import type { StageSize } from "./stageSizes.ts";

/** Radii of the ring by which one of three replicas moves for each step, and the ring's greatest width for a height of 1. */
interface Stretch {
  readonly perStep: number;
  readonly widest: number;
}

/** The stretches that are tried, the clearest first. */
const STRETCHES: readonly Stretch[] = [
  { perStep: 0.6, widest: 1 },
  { perStep: 0.35, widest: 1 },
  { perStep: 0.35, widest: 2 },
  { perStep: 0.15, widest: 4 },
];

/** The greatest width of a ring of three whose far replicas stand at its sides: there a wider ring shows more distance. */
const SIDEWAYS = 2;

/** Share of their usual size that replicas keep at least. */
const SMALLEST = 0.55;

/**
 * The angles by which many replicas step aside on their ring. The neighbours of a far one would else stand in the way of
 * its links: they move to where these touch the ring.
 */
function turnsFor(radii: readonly number[]): readonly number[] {
  const sum = (angles: readonly number[]) => angles.reduce((all, one) => all + one, 0);
  const wanted = radii.map((radius, slot) => {
    const ratio = radius / (radii.at(slot - 1) ?? radius);
    return Math.acos(Math.min(ratio, 1 / ratio));
  });
  const share = Math.min(1, Math.PI / sum(wanted));
  const turns = wanted.map((_, slot) => share * (sum(wanted.slice(0, slot + 1)) - (sum(wanted) * slot) / radii.length));
  return turns.map((turn) => turn - sum(turns) / turns.length);
}

/** The largest ring in `field` whose replicas are so many `steps` away. */
function stretchedRing(field: Box, steps: readonly number[], { perStep, widest }: Stretch): readonly Point[] {
  // The more replicas there are, the nearer they are to each other, and the less it takes to stand apart.
  const isMany = steps.length > FEW;
  const radii = steps.map((step) => 1 + step * perStep * (3 / steps.length) ** (isMany ? 1 : 0.5));
  const turns = isMany ? turnsFor(radii) : [];
  const places = radii.map((radius, slot) => {
    const angle = ringAngle(slot, steps.length) + (turns[slot] ?? 0);
    return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  });
  const bounds = boundsOf(places);
  const across = field.width / Math.max(1, bounds.width);
  const down = Math.min(across, field.height / bounds.height);
  const wide = steps.length === 3 && steps[0] === 0 ? Math.max(widest, SIDEWAYS) : widest;
  const [from, to] = [centreOf(bounds), centreOf(field)];
  return places.map(({ x, y }) => ({
    x: Math.round(to.x + (x - from.x) * Math.min(across, wide * down)),
    y: Math.round(to.y + (y - from.y) * down),
  }));
}

/** The latest results, since a person who pulls a replica goes to and fro between a few. */
const known = new Map<string, StageFit>();
const KEPT = 24;

function stretchedFit(size: StageSize, members: StageMembers, steps: readonly number[], stretch?: Stretch): StageFit {
  const key = `${membersKey(size, { ...members, far: [] })} ${steps} ${stretch?.perStep} ${stretch?.widest}`;
  const fit = known.get(key) ?? bestFit(size, members, stretch && ((field) => stretchedRing(field, steps, stretch)));
  if (known.size >= KEPT) known.clear();
  known.set(key, fit);
  return fit;
}

/** True when `fit` shows all that `usual` does, and not much smaller. */
function isAsGood(fit: StageFit, usual: StageFit): boolean {
  const isSeated = ({ seating }: StageFit) => (seating === "between" ? "beside" : seating);
  return (
    fit.field.height <= usual.field.height + 2 * usual.field.y &&
    isSeated(fit) === isSeated(usual) &&
    (fit.sizes.shows === "words" || fit.sizes.shows === usual.sizes.shows) &&
    fit.sizes.scale >= SMALLEST * usual.sizes.scale
  );
}

/** The places of the members, with those that are far away further from the others. */
export function farFit(size: StageSize, members: StageMembers): StageFit {
  const { ring, far = [] } = members;
  const steps = ring.map((id) => far.find(({ replicaId }) => replicaId === id)?.step ?? 0);
  const usual = stretchedFit(size, members, []);
  if (steps.every((step) => step === 0) || ring.length < 3) return usual;
  // The stretch is chosen for the last step, so that a further step never looks nearer.
  const furthest = steps.map((step) => (step === 0 ? 0 : Math.max(step, LAST_STEP)));
  const fits = (stretch: Stretch) =>
    [furthest, steps].every((some) => isAsGood(stretchedFit(size, members, some, stretch), usual));
  const stretch = STRETCHES.find(fits);
  return stretch === undefined ? usual : stretchedFit(size, members, steps, stretch);
}

/** The places with each replica at `placeOf` it, and its card and its clients with it as far as the stage allows. */
function carried(fit: StageFit, placeOf: (stand: Stand) => Point): StageFit {
  const { field } = fit;
  const stands = new Map(fit.stands.map((stand) => [stand, { ...stand, ...placeOf(stand) }]));
  const now = (stand: Stand) => present(stands.get(stand), "a replica on the stage");
  const along = <Thing extends Box>(box: Thing, owner: Stand): Thing => ({
    ...box,
    x: within(field.x, box.x + now(owner).x - owner.x, field.x + field.width - box.width),
    y: within(field.y, box.y + now(owner).y - owner.y, field.y + field.height - box.height),
  });
  return {
    ...fit,
    stands: [...stands.values()],
    links: fit.links.map(({ a, b }) => ({ a: now(a), b: now(b) })),
    cards: fit.cards.map((card) => ({
      ...along(card, card.owner),
      lower: along(card.lower, card.owner),
      owner: now(card.owner),
    })),
    shops: fit.shops.map(({ clientId, owner, pill, label }) => ({
      clientId,
      owner: now(owner),
      pill: along(pill, owner),
      label: label && along(label, owner),
    })),
  };
}

/** The places while a person holds a replica: it is at the pointer, and the others are on their way to those of the next step. */
export function withHeld(size: StageSize, cast: StageCast, fit: StageFit): StageFit {
  const { held, far = [] } = cast;
  if (held === undefined) return fit;
  const { replicaId, at, beyond } = held;
  const own = far.find((one) => one.replicaId === replicaId) ?? { replicaId, distance: ZERO, step: 0 };
  const step = within(0, own.step + Math.sign(beyond), LAST_STEP + 1);
  const next = farFit(size, { ...cast, far: [...far.filter((one) => one !== own), { ...own, step }] });
  const { field, sizes } = fit;
  const { reach } = sizes;
  return carried(fit, (stand) => {
    if (stand.replicaId === replicaId) {
      return { x: within(reach, at.x, size.width - reach), y: within(reach, at.y, size.height - reach) };
    }
    const { x, y } = next.stands.find((one) => one.replicaId === stand.replicaId) ?? stand;
    // It goes no further than its card has room.
    const card = fit.cards.find(({ owner }) => owner === stand) ?? { ...stand, width: 0, height: 0 };
    const [left, up] = [field.x - card.x, field.y - card.y];
    return {
      x: stand.x + within(left, Math.abs(beyond) * (x - stand.x), left + field.width - card.width),
      y: stand.y + within(up, Math.abs(beyond) * (y - stand.y), up + field.height - card.height),
    };
  });
}

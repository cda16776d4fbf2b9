/** The options in `cluster.controller`. `ControllerConfig` describes them, and `controllerValidation.ts` checks that they fit. */
import * as z from "zod/mini";
import { MAX_LISTED_MEMBERS, MAX_REPLICAS, nameOf } from "../../base/ids.ts";
import { type ControllerConfig, DEFAULT_CONTROLLER, type MemberSite } from "../../model/protocol/controller.ts";
import { LIMITS } from "../../model/protocol/limits.ts";
import { defineCodec, mapCodec, objectCodec, optionalField } from "./codecs.ts";
import { parseReplicaName } from "./modelNames.ts";
import { flag, integerInLimit, integerWithin, nonEmptyString, oneOf } from "./validators.ts";
import { durationCodec } from "./valueCodecs.ts";

/** In a list of members, these names stand for data machines. Every other name but "separate" is a zone. */
export const MACHINE_NAME = /^[rm]([1-9]|[1-4][0-9]|50)$/;

const MEMBERS_ERROR = `must be "separate", "shared" or a list of up to ${MAX_LISTED_MEMBERS} replicas, machines or zones, such as ["r1", "r2", "separate"]`;

function readSite(name: string): MemberSite {
  if (MACHINE_NAME.test(name)) return { machine: parseReplicaName(name) };
  return { zone: name === "separate" ? undefined : name };
}

function writeSite(site: MemberSite): string {
  return "machine" in site ? nameOf(site.machine) : (site.zone ?? "separate");
}

const members = defineCodec(
  z.union(
    [
      z.enum(["separate", "shared"]),
      z.array(nonEmptyString).check(z.minLength(1, MEMBERS_ERROR), z.maxLength(MAX_LISTED_MEMBERS, MEMBERS_ERROR)),
    ],
    { error: MEMBERS_ERROR },
  ),
  (given): "separate" | "shared" | readonly MemberSite[] => (typeof given === "string" ? given : given.map(readSite)),
  (sites) => (typeof sites === "string" ? sites : sites.map(writeSite)),
);

export const machine = defineCodec(
  z.string().check(z.regex(MACHINE_NAME, 'must be a replica such as "r2", or a machine such as "m2"')),
  parseReplicaName,
  nameOf,
);

/** The values that mean the same as omitting an option. A scenario needs them to turn off what its preset has set. */
export const NEUTRAL_CONTROLLER_OPTIONS = {
  members: "separate",
  oddMembers: false,
  minMembers: 1,
  dropFollowerAfter: "0s",
  keepsTimers: false,
  promotionTime: "0s",
  silenceFrom: "lastPing",
  inSyncChanges: "atOnce",
  handover: "coordinated",
  failsafe: false,
  minFollowers: 0,
  client: "following",
  announcesDown: false,
} as const;

export const controller = mapCodec(
  objectCodec(
    {
      pingInterval: optionalField(durationCodec),
      failoverAfter: optionalField(durationCodec),
      detectsDisconnect: z.optional(flag),
      maxLag: optionalField(durationCodec),
      minInSync: z.optional(integerWithin(1, 50)),
      dropFollowerAfter: optionalField(durationCodec),
      uncleanElection: z.optional(flag),
      maxFailoverLag: z.optional(integerInLimit(LIMITS.maxFailoverLag)),
      lease: optionalField(durationCodec),
      demoteAfter: optionalField(durationCodec),
      region: z.optional(nonEmptyString),
      members: optionalField(members),
      firstMember: optionalField(machine),
      oddMembers: z.optional(flag),
      minMembers: z.optional(integerWithin(1, MAX_LISTED_MEMBERS)),
      leaderTimeout: optionalField(durationCodec),
      electionTime: optionalField(durationCodec),
      keepsTimers: z.optional(flag),
      promotionTime: optionalField(durationCodec),
      silenceFrom: z.optional(oneOf(["lastPing", "missedPing"])),
      inSyncChanges: z.optional(oneOf(["atOnce", "nextLoop"])),
      handover: z.optional(oneOf(["coordinated", "forced"])),
      failsafe: z.optional(flag),
      minFollowers: z.optional(integerWithin(0, MAX_REPLICAS - 1)),
      followerTimeout: optionalField(durationCodec),
      client: z.optional(oneOf(["following", "sticky"])),
      announcesDown: z.optional(flag),
    },
    "must be an object, such as {} for the default options",
  ),
  (options): ControllerConfig => {
    const { members: sites, oddMembers, minMembers = 1, promotionTime, failsafe, minFollowers, ...others } = options;
    const { silenceFrom, inSyncChanges, handover, client, dropFollowerAfter, keepsTimers, announcesDown, ...given } =
      others;
    return {
      ...DEFAULT_CONTROLLER,
      maxLag: given.failoverAfter ?? DEFAULT_CONTROLLER.failoverAfter,
      ...given,
      ...(sites !== undefined && sites !== "separate" && { members: sites }),
      ...(oddMembers === true && { oddMembers }),
      ...(minMembers > 1 && { minMembers }),
      ...(Boolean(dropFollowerAfter) && { dropFollowerAfter }),
      ...(keepsTimers === true && { keepsTimers }),
      ...(Boolean(promotionTime) && { promotionTime }),
      ...(silenceFrom === "missedPing" && { silenceFrom }),
      ...(inSyncChanges === "nextLoop" && { inSyncChanges }),
      ...(handover === "forced" && { handover }),
      ...(failsafe === true && { failsafe }),
      ...(Boolean(minFollowers) && { minFollowers }),
      ...(client === "sticky" && { client }),
      ...(announcesDown === true && { announcesDown }),
    };
  },
  (settings) => settings,
);

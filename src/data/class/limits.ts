/** The limits of a room, which server, page and phones share. */

export const MOST_PHONES = 300;

/** Two tabs of one browser are one phone. A third one takes the place of the oldest. */
export const CONNECTIONS_OF_PHONE = 2;

export const PHONE_MESSAGES_A_SECOND = 5;

export const PHONE_MESSAGE_BYTES = 256;

export const LEAD_MESSAGE_BYTES = 210_000;

/** A connection that lets more bytes wait is cut off. It comes back, and begins with the last message of each kind. */
export const MOST_WAITING_BYTES = 64_000;

/** Real milliseconds for which a phone counts as here after its last sign of life, since phones lock after answering. */
export const HERE_FOR = 10 * 60_000;

/** Real milliseconds between two signs of life on a silent connection. Proxies close one after a minute of silence. */
export const PULSE_EVERY = 15_000;

/** Real milliseconds without an event after which a connection counts as dead. */
export const LONGEST_SILENCE = 2.5 * PULSE_EVERY;

/** The header in which the window of the class sends the lecturer's key. */
export const KEY_HEADER = "x-class-key";

/** Real milliseconds between two marks of a run that plays. */
export const MARK_EVERY = 250;

/** Most letters of a link that phones follow. It has to pass a connection at once. */
export const LONGEST_FOLLOWED_LINK = 48_000;

/** Most events of a run that phones follow. A laptop computes so many in about a second, and a phone in several. */
export const MOST_FOLLOWED_EVENTS = 100_000;

export const MOST_TURN_ACTIONS = 4;

/** A turn has this many moments for a press in each virtual second. */
export const TURN_STEPS_A_SECOND = 10;

/** Most virtual seconds of the span of a turn, and of the time from there to its outcome. */
export const LONGEST_TURN_SECONDS = 60;

/** Most letters of the link of a turn. It has to pass a connection together with that of the run. */
export const LONGEST_TURN_LINK = 12_000;

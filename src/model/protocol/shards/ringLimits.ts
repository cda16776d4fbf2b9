/** How much the diagram of the hash ring can label legibly. */

/** Each of these shards has a name of one letter. */
export const MAX_RING_SHARDS = 26;

/** The virtual nodes of all machines together. */
export const MAX_LABELLED_RING_POINTS = 16;

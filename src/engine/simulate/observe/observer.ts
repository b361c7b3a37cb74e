/**
 * Records one kind of impact in the ledger. Observers run after every step of the clock and dominate the cost of a run, so each handles
 * only what has changed. A factory returns undefined if its impact cannot occur.
 */
export type Observer = () => void;

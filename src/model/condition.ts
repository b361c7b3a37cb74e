/** What a status condition says about health. `good`: healthy if True. `bad`: unhealthy if True. `activity`: it comes and goes in health. */
export type ConditionMeaning = 'good' | 'bad' | 'activity';

/** The type under which `status.phase` is treated as one more condition, with the phase as its reason. */
export const PHASE = 'phase';

import validateObject, { type Surroundings } from '../../../src/gitops/validation/validate-object.js';

const ALONE: Surroundings = {
  definition: undefined,
  defined: [],
  policies: [],
  previous: undefined,
  isSubstituted: false,
  minor: Infinity,
};

/** The faults of one manifest, as `TYPE PATH`. */
export const faultsOf = (value, surroundings: Partial<Surroundings> = {}) =>
  validateObject(value, { ...ALONE, ...surroundings }).faults.map(({ type, path }) => `${type} ${path.join('.')}`);

import type { Masked } from '../../../model/masked.js';
import { maskerOfChecks } from '../../../report/masking/secrets.js';

/**
 * A verdict, or data with one, without the credentials of the user's checks. The texts of the cluster were masked when they were read.
 * Each call has a new masker, because a masker keeps its results and a gate may poll for hours.
 */
export const maskedResult = <T extends object>(result: T, checks: readonly string[] | undefined): Masked<T> =>
  maskerOfChecks(checks ?? [])(result) as Masked<T>;

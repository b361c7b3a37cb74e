/** What the user tolerates, for the faults that the gate finds. */
import { toleratesAnyDowntime } from '../../decision/tolerate.js';
import type { Tolerates } from '../../gate/reach/tolerated.js';
import { parseTolerateOption, type Toleration } from '../../model/toleration.js';
import { relativeToCwd } from '../config/settings.js';
import { tolerationsFor } from '../policy/apply-policy.js';
import { today } from '../system/today.js';
import type { StepContext } from './step.js';

/** A toleration for the whole cluster would leave the comparison nothing to find, so it applies only to the next step. */
const isScoped = ({ namespaces, selector, workloads }: Toleration): boolean => (namespaces ?? selector ?? workloads) !== undefined;

/** Applies the configuration of the snapshot `file`, `--tolerate` and the annotations of owners. */
export const toleratesIn =
  ({ options, config }: StepContext, file: string): Tolerates =>
  (workload, inventory) => {
    const tolerations = options.tolerate?.flatMap((text) => parseTolerateOption(text) ?? []) ?? [];
    const policy = { tolerations, ignores: !options.noIgnores, today: options.today ?? today() };
    const all = tolerationsFor(inventory, config.of(relativeToCwd(file)), policy);
    return toleratesAnyDowntime(workload, { ...all, listed: all.listed.filter(isScoped) });
  };

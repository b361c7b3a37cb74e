import { registered } from '../../model/registry.js';
import { lazy } from '../../model/memoize.js';
import { problem } from '../read/explain/problem.js';
import { isHostOutput, readReports } from '../read/hosts/records.js';
import { connections } from '../read/connections/connections.js';
import type { Adapter } from '../read/fragment.js';
import { kubectl } from '../read/kubectl/kubectl.js';
import { native } from '../read/native/native.js';
import { changePlan, drill } from '../runbooks/plan/plan.js';
import { poolDescriptions } from '../read/pools/descriptions.js';
import { kubectlText } from '../read/tables/tables.js';
import { metrics } from '../read/metrics.js';
import { versionTables } from '../read/version-tables.js';

/** Reads the output of `premortem collect --host-script`, from one node or many. */
const hostScriptOutputAdapter: Adapter = {
  accepts: (_document, { syntax, source }) => syntax === 'lines' && isHostOutput(source.text),
  read(_document, index, { file, source }) {
    const { reports, problems } = readReports(file, source.text);
    return {
      fragments: [{ format: 'host-script', authority: 'dumped', at: { file, pointer: `/${index}` }, hostReports: reports, problems: [] }],
      plans: [],
      problems: problems.map(({ place, message }) => problem('input/syntax', place, message, 'here')),
      invalid: problems.length > 0,
    };
  },
};

/** The input formats, in the order in which they are tried. */
export const inputAdapters = lazy((): readonly Adapter[] => [
  native,
  changePlan,
  drill,
  versionTables,
  kubectlText,
  hostScriptOutputAdapter,
  ...registered('platformReader').flatMap(({ adapters = [] }) => adapters),
  metrics,
  connections,
  poolDescriptions,
  ...registered('balancerReader').flatMap(({ adapters }) => adapters),
  kubectl,
]);

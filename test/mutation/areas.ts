export interface Area {
  /** Files and folders, relative to the project. */
  readonly sources: readonly string[];
  /** The related tests: the files whose path below `test/` starts with one of these. No other test can kill a mutant. */
  readonly tests: readonly string[];
}

const KUBERNETES_TESTS = ['scheduler/', 'already-broken.', 'client-go.', 'selector.', 'webhook-selector.', 'workload-ref.'].map(
  (name) => `kubernetes/${name}`,
);

/** The quick files among those that decide plans under a policy. */
const DECISION_TESTS = ['engine/policy/', 'approval/entries.', 'approval/narrow.', 'engine/decision/tolerations.'];

export const AREAS: Readonly<Record<string, Area>> = {
  scheduler: {
    sources: ['src/kubernetes/scheduler', 'src/kubernetes/selector.ts'],
    tests: [...KUBERNETES_TESTS, 'engine/simulate/scheduler.', 'engine/simulate/placement.', 'engine/simulate/host-ports.'],
  },
  dependencies: { sources: ['src/kubernetes/dependencies'], tests: ['kubernetes/dependencies/'] },
  gate: { sources: ['src/maintenance/gate'], tests: ['maintenance/gate/'] },
  merge: { sources: ['src/gitops/merge'], tests: ['gitops/merge/'] },
  footprints: {
    sources: ['src/input/runbooks/footprints', 'src/input/runbooks/ansible/modules/footprints.ts'],
    tests: [
      'input/runbooks/footprints/',
      'input/runbooks/equivalence/modules.',
      'cli/footprints.',
      'input/runbooks/commands/',
      'input/runbooks/ansible/modules.',
      'input/runbooks/doubts.',
    ],
  },
  recoveries: {
    sources: [
      'src/input/runbooks/recovery',
      'src/input/runbooks/shell/failures/recoveries.ts',
      'src/input/runbooks/ansible/failures/rescue.ts',
      'src/input/runbooks/markdown/recoveries.ts',
      'src/input/load/recoveries.ts',
      'src/advice/hidden-harms/recoveries.ts',
      'src/advice/hidden-harms/other-branches.ts',
      'src/model/recovery.ts',
    ],
    tests: ['input/runbooks/recoveries.', 'input/runbooks/branches/values.', 'input/runbooks/failures/readers.'],
  },
  policy: {
    sources: ['src/engine/policy'],
    tests: [
      ...DECISION_TESTS,
      ...['excuses.', 'routine.', 'wording.'].map((name) => `approval/${name}`),
      ...['baseline.', 'ignored.', 'diff-accepted.'].map((name) => `cli/${name}`),
      'advice/mistakes/report.',
      'engine/decision/fail-on-doubt.',
      'gitops/baseline.',
      'input/runbooks/branches/values.',
      'released/stored-project.',
    ],
  },
  decision: { sources: ['src/engine/decision'], tests: DECISION_TESTS },
};

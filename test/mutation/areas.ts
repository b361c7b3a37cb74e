export interface Area {
  /** Files and folders, relative to the project. */
  readonly sources: readonly string[];
  /** The related tests: the files whose path below `test/` starts with one of these. No other test can kill a mutant. */
  readonly tests: readonly string[];
}

export const AREAS: Readonly<Record<string, Area>> = {
  scheduler: {
    sources: ['src/kubernetes/scheduler', 'src/kubernetes/selector.ts'],
    tests: ['kubernetes/', 'simulate/scheduler.', 'simulate/placement.', 'simulate/host-ports.'],
  },
  dependencies: { sources: ['src/kubernetes/dependencies'], tests: ['dependencies/'] },
  gate: { sources: ['src/maintenance/gate'], tests: ['gate/'] },
  merge: { sources: ['src/gitops/merge'], tests: ['merge/'] },
};

/** What `npm run lab` and `npm run oracle` can start. CONTRIBUTING.md and docs/development/lab.md give the arguments and methods. */

export interface Experiment {
  readonly purpose: string;
  /** A shell command, to which the user's arguments are added. */
  readonly command: string;
}

export const EXPERIMENTS: Readonly<Record<string, Readonly<Record<string, Experiment>>>> = {
  lab: {
    addons: { purpose: 'Drains the nodes of clusters with rendered add-ons', command: 'tsx test/lab/addons/run.ts' },
    admission: { purpose: 'Checks which new pods an API server refuses', command: 'tsx test/lab/admission/run.ts' },
    advice: { purpose: 'Checks that advice destroys no data', command: 'tsx test/lab/traffic/advice/run.ts' },
    answers: { purpose: 'Compares drainable and waves with real drains', command: 'tsx test/lab/answers/run.ts' },
    boot: { purpose: 'Judges the check of the next boot by rebooting a virtual machine', command: 'tsx test/lab/boot/run.ts' },
    charts: { purpose: 'Compares diff of chart upgrades with Helm', command: 'tsx test/lab/charts/run.ts' },
    corefile: { purpose: 'Starts CoreDNS with edited Corefiles', command: 'unshare -n tsx test/lab/corefile/run.ts' },
    cut: { purpose: 'Cuts nodes off the network under traffic', command: 'tsx test/lab/traffic/cut/run.ts' },
    downloads: { purpose: 'Lets each request of a chart download fail', command: 'tsx test/lab/charts/run-faults.ts' },
    drains: { purpose: 'Drains nodes of random clusters', command: 'tsx test/lab/differential/run.ts' },
    edits: { purpose: 'Edits a workload or a budget with kubectl before a drain', command: 'tsx test/lab/edits/run.ts' },
    endings: {
      purpose: 'Runs scripts with reboots and deadlines, and compares where they end',
      command: 'tsx test/lab/plans/endings/run.ts',
    },
    gate: { purpose: 'Runs the gate under churn and injected faults', command: 'tsx test/lab/gate/run.ts' },
    haproxy: { purpose: 'Sends generated runtime commands to HAProxy', command: 'tsx test/lab/runtime-api/run.ts' },
    'host-changes': { purpose: 'Changes the host of a drained node under traffic', command: 'tsx test/lab/traffic/host-changes/run.ts' },
    hundred: { purpose: 'Times the script of waves on 100 emulated nodes', command: 'tsx test/lab/scripts/run-hundred.ts' },
    installer: { purpose: 'Checks which manual settings kubeadm reverts', command: 'tsx test/lab/installer/run.ts' },
    members: { purpose: 'Stops, removes, adds, wipes and restores real etcd members', command: 'tsx test/lab/programs/run-members.ts' },
    merges: { purpose: 'Compares the stated effect of a merge with a deployment', command: 'tsx test/lab/merges/run.ts' },
    modules: { purpose: 'Runs the k8s_drain module on a control plane', command: 'tsx test/lab/programs/run-modules.ts' },
    options: { purpose: 'Asks kubectl and kubeadm which generated calls they refuse', command: 'tsx test/lab/programs/run-options.ts' },
    overrides: { purpose: 'Finds the patches and values that have no effect on a render', command: 'tsx test/lab/overrides/run.ts' },
    patch: { purpose: 'Reboots every node of a cluster under traffic', command: 'tsx test/lab/traffic/patch/run.ts' },
    plans: { purpose: 'Runs generated kubectl scripts, and compares them with lint', command: 'tsx test/lab/plans/run.ts' },
    releases: { purpose: 'Checks the removed flags and feature gates against released binaries', command: 'tsx test/lab/releases.ts' },
    restarts: { purpose: 'Times the restarts of real API servers and kubelets', command: 'tsx test/lab/restarts/run.ts' },
    resume: { purpose: 'Interrupts the script of waves, and runs it again', command: 'tsx test/lab/scripts/run-interruptions.ts' },
    scripts: {
      purpose: 'Runs all cases of the emitted scripts and of the hooks for other tools',
      command: 'tsx test/run.ts --group lab --long lab/wave- lab/scripts lab/hooks',
    },
    silence: {
      purpose: 'Silences a server behind HAProxy, and looks for clients that hang',
      command: 'tsx test/lab/runtime-api/run-silence.ts',
    },
    traffic: { purpose: 'Counts the requests that fail during a drain', command: 'tsx test/lab/traffic/run.ts' },
    updates: {
      purpose: 'Changes each field of stored objects, to find the immutable ones',
      command: 'tsx test/lab/validation/run-updates.ts',
    },
    validation: { purpose: 'Compares diff of edited manifests with a server-side dry run', command: 'tsx test/lab/validation/run.ts' },
    vrrp: { purpose: 'Stops and starts keepalived and HAProxy, and compares the outages', command: 'tsx test/lab/vrrp/run.ts' },
    work: { purpose: 'Compares work in the script and the playbook with Bash', command: 'tsx test/lab/scripts/run-typed-work.ts' },
  },
  oracle: {
    acceptances: {
      purpose: 'Checks that only harmful edits end an acceptance',
      command: 'SEEDS=${SEEDS:-40} tsx test/run.ts --long approval/acceptances',
    },
    apis: { purpose: 'Compares the table of removed APIs with Pluto and the API sources', command: 'tsx test/lab/removed-apis.ts' },
    'balancer-edits': {
      purpose: 'Compares diff of HAProxy edits with what its clients see',
      command: 'tsx test/lab/balancer-edits/run.ts',
    },
    branches: {
      purpose: 'Compares the verdict on a script with what Bash runs for many answers of its programs',
      command: 'tsx test/input/runbooks/branches/run.ts',
    },
    destructive: {
      purpose: 'Checks that what fails on the example cluster also fails without one',
      command: 'tsx test/input/assumed/run-destructive.ts',
    },
    explained: { purpose: 'Compares scripts with Markdown runbooks that explain them', command: 'tsx test/pairs/explained/run.ts' },
    failures: { purpose: 'Compares the steps after a failure with Bash and Ansible', command: 'tsx test/input/runbooks/failures/run.ts' },
    fixes: { purpose: 'Compares what fix makes of each careless plan with its careful twin', command: 'tsx test/pairs/run-fixes.ts' },
    footprints: {
      purpose: 'Compares footprints with what the real programs touch',
      // As the first process, the shell reaps what each sandbox leaves behind.
      command: `unshare --mount --net --pid --fork --kill-child --mount-proc sh -c '"$@"; exit' sh tsx test/lab/footprints/run.ts`,
    },
    generators: { purpose: 'Expands the ApplicationSets of the tests of Argo CD', command: 'tsx test/lab/generators/run.ts' },
    modules: {
      purpose: 'Compares the verdict on an Ansible module with that on its command',
      command: 'tsx test/input/runbooks/equivalence/run-modules.ts',
    },
    procedures: { purpose: 'Counts the concerns about public maintenance procedures', command: 'tsx test/pairs/run-procedures.ts' },
    checkouts: {
      purpose: 'Lints public procedures without a cluster, and counts named and false mistakes, and needless questions',
      command: 'tsx test/pairs/run-checkouts.ts',
    },
    mutants: { purpose: 'Plants mistakes in public procedures, and counts the named ones', command: 'tsx test/pairs/mutants/run.ts' },
    paths: {
      purpose: 'Labels generated procedures with Bash and Ansible, and counts the named mistakes',
      command: 'tsx test/pairs/paths/run.ts',
    },
    discovery: { purpose: 'Counts the public procedures that lint finds in their folders', command: 'tsx test/pairs/run-discovery.ts' },
    repairs: {
      purpose: 'Runs careless scripts and playbooks before and after fix, with Bash and Ansible',
      command: 'tsx test/advice/repair/oracle/run.ts',
    },
    reviews: { purpose: 'Settles the careful plans of the pairs in tmux, and lints their twins', command: 'tsx test/review/run-pairs.ts' },
    accepted: { purpose: 'Lints planted mistakes with the entries of their sound plans', command: 'tsx test/pairs/run-accepted.ts' },
    upkeep: { purpose: 'Counts the ordinary and careless edits of sound runbooks that pass', command: 'tsx test/pairs/upkeep/run.ts' },
    thresholds: {
      purpose: 'Runs each rule case under every threshold and command',
      command: 'STRIDE=1 tsx test/run.ts --long approval/thresholds',
    },
    waits: {
      purpose: 'Runs polling scripts in Bash against servers in every state',
      command: 'tsx test/input/runbooks/waits-oracle/run.ts',
    },
  },
};

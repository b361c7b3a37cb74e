import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { BOOT_ID, BOOTED, DRAIN, outcomesOf, READY, REBOOT, UNCORDON } from './outcomes.js';

const test = suite('the checker, on scripts');

/** The lines of the body begin at line 3. */
const loop = (body: readonly string[], head = 'set -e') =>
  [head, `for n in $(kubectl get nodes -o name); do old=$(${BOOT_ID})`, ...body, 'done'].join('\n');

/** For one node. The drain is in line 2. */
const once = (...rest: string[]) => ['set -e; n=$1', DRAIN, ...rest].join('\n');

const UPGRADE = 'ssh "$n" apt-get -y dist-upgrade';
const WORK = `${REBOOT}; ${BOOTED}`;
const REST = [WORK, UNCORDON];
const KUBELET = 'ssh "$n" "apt-get install -y kubelet=1.34.3-1.1 && systemctl restart kubelet"';
const RKE2 = 'ssh "$n" "curl -sfL https://get.rke2.io | INSTALL_RKE2_VERSION=v1.34.3+rke2r1 sh -"';
const JOB = `(${DRAIN}; ${WORK}; ${UNCORDON}) &`;
const VERSION = 'kubectl get node "$n" -o jsonpath={.status.nodeInfo.kubeletVersion}';
const OPTIONS = 'set -e; dry=no; skip=no; for a; do case $a in -n) dry=yes ;; -s) skip=yes ;; esac; done';
const RUN = 'run() { if [ $dry = yes ]; then echo "$@"; else "$@"; fi; }';

const CASES: Record<string, [script: string, outcomes: string[], args?: string[]]> = {
  'a sound loop': [loop([DRAIN, ...REST]), []],
  'a drain that each arm of an option ignores': [
    loop(['if [ "$FAST" = 1 ]; then', `${DRAIN} --force || true`, 'else', `${DRAIN} || true`, 'fi', ...REST]),
    ['drain-ignored@4', 'drain-ignored@6'],
  ],
  'pods that are moved between a cordon and its drain': [
    loop(['kubectl cordon "$n"', '# premortem: { action: surge, pods: shop/web, nodes: ["$n"] }', './surge.sh "$n"', DRAIN, UNCORDON]),
    [],
  ],
  'a host that stops after its node is drained and deleted': [loop([DRAIN, 'kubectl delete node "$n"', 'ssh "$n" poweroff']), []],
  'work on an address after an early uncordon': [
    ['set -e; n=$1', DRAIN, UNCORDON, 'ssh "$2" sudo reboot'].join('\n'),
    ['uncordoned-early@3'],
  ],

  'an upgrade of packages after an early uncordon': [loop([DRAIN, UNCORDON, UPGRADE]), ['uncordoned-early@4']],
  'the same after work that may be skipped': [loop([DRAIN, `if ssh "$n" test -f /run/due; then ${WORK}; fi`, UNCORDON, UPGRADE]), []],
  'a kubelet that is loaded after its uncordon': [
    ['set -e; n=$1', DRAIN, 'ssh "$n" apt-get install -y kubelet=1.34.3-1.1', UNCORDON, 'ssh "$n" systemctl restart kubelet'].join('\n'),
    ['in-order?@3', 'uncordoned-early@4'],
  ],

  'no uncordon after unknown work on the host': [once('ssh "$n" /opt/acme/agent --apply'), ['never-uncordoned@2']],
  'no uncordon after a script that patches': [once('./patch-node.sh "$n"'), ['never-uncordoned@2']],
  'no uncordon after an unknown notice': [once(REBOOT, 'acmectl notify "work complete"'), ['never-uncordoned@2']],
  'no uncordon after an installer on the own host': [once('curl -sfL https://get.k3s.io | sh -'), ['never-uncordoned@2']],
  'a script that may be the uncordon': [once(REBOOT, './step3.sh "$n"'), ['put-back?@4']],
  'a script on the host that may be the uncordon': [once(REBOOT, 'ssh "$n" /opt/acme/finish'), ['put-back?@4']],
  'a program that may be the uncordon': [once(REBOOT, 'acmectl release "$n"'), ['put-back?@4']],
  'unknown work that may retire the node': [once('acmectl machine destroy "$n"'), ['put-back?@3']],
  'an uncordon of the last node alone': [`${loop([DRAIN, WORK])}\n${UNCORDON}`, ['never-uncordoned@3']],

  'a failure that nothing stops': [loop([DRAIN, ...REST], ''), ['drain-ignored@3']],
  'a status that is tested': [loop([DRAIN, '[ $? -eq 0 ] || exit 1', ...REST], ''), []],
  'a status that is saved': [loop([DRAIN, 'rc=$?; echo done', 'if (( rc != 0 )); then exit 1; fi', ...REST], ''), []],
  'a status that echo has replaced': [loop([DRAIN, 'echo done', '[ $? -eq 0 ] || exit 1', ...REST], ''), ['drain-ignored@3']],
  'an exit code that is tolerated': [loop([`timeout 60 ${DRAIN} || [ $? = 124 ]`, ...REST]), ['drain-ignored@3']],
  'a saved exit code that is tolerated': [loop([DRAIN, 'rc=$?', '(( rc == 0 || rc == 124 )) || exit 1', ...REST], ''), ['drain-ignored@3']],
  'an exit code with its own message': [loop([DRAIN, 'rc=$?', '[ $rc -ne 124 ] || echo late', '[ $rc -eq 0 ] || exit 1', ...REST], ''), []],
  'an exit code that case tolerates': [
    loop([`timeout 60 ${DRAIN}`, 'case $? in 0|124) ;; *) exit 1 ;; esac', ...REST], ''),
    ['drain-ignored@3'],
  ],
  'a saved exit code that case tolerates': [
    loop([`rc=0; timeout 60 ${DRAIN} || rc=$?`, 'case "$rc" in 0) ;; 124) echo late ;; *) exit 1 ;; esac', ...REST]),
    ['drain-ignored@3'],
  ],
  'exit codes at which case stops': [loop([`timeout 60 ${DRAIN}`, 'case $? in 0) ;; 124) exit 2 ;; *) exit 1 ;; esac', ...REST], ''), []],
  'a drain of the first argument in each iteration': [loop(['kubectl drain "$1" --ignore-daemonsets', ...REST]), ['no-drain@4']],
  'the kubeconfig option of OpenShift 3': [loop(['oc adm drain "$n" --config=admin.conf --ignore-daemonsets', ...REST]), []],
  'a flag': [loop([`ok=; ${DRAIN} && ok=1`, `if [ -n "$ok" ]; then ${WORK}; fi`, UNCORDON]), []],
  'a pipeline': [loop([`${DRAIN} | tee log`, ...REST]), ['drain-ignored@3']],
  'a pipeline with pipefail': [loop([`${DRAIN} | tee log`, ...REST], 'set -eo pipefail'), []],
  'the status of a pipeline': [loop([`${DRAIN} | tee log`, '[ "${PIPESTATUS[0]}" = 0 ] || exit 1', ...REST]), []],
  'a function whose status is tested': [loop([`f() { ${DRAIN}; ${WORK}; }`, 'f || exit 1', UNCORDON]), ['drain-ignored@3']],
  'a trap that exits': [loop([DRAIN, ...REST], 'trap "exit 1" ERR'), []],
  'a job that is awaited': [loop([`${DRAIN} &`, 'wait $!', ...REST]), []],
  'retries that give up': [loop([`for i in $(seq 9); do ${DRAIN} && break; [ $i = 9 ] && exit 1; done`, ...REST]), []],
  'retries that go on': [loop([`for i in $(seq 9); do ${DRAIN} && break; sleep 5; done`, ...REST]), ['drain-ignored@3']],
  'an output that is searched': [
    loop([`out=$(${DRAIN} 2>&1) || true`, 'echo "$out" | grep -q drained || exit 1', ...REST]),
    ['drained-first?@4'],
  ],
  'a drain that a cordon skips': [
    loop([`kubectl get node "$n" | grep -q SchedulingDisabled || ${DRAIN}`, ...REST]),
    ['cordon-taken-for-drain@3'],
  ],
  'a drain that the cluster skips': [loop([`if ssh "$n" test -f /etc/busy; then ${DRAIN}; fi`, ...REST]), ['drained-first?@4']],
  'a drain after the work': [loop([WORK, DRAIN, UNCORDON]), ['drained-late@4']],
  'a notice about a failed drain': [loop([`${DRAIN} || { ./page.sh "$n"; exit 1; }`, ...REST]), []],

  'an option that skips the drain': [loop([`[ $skip = yes ] || ${DRAIN}`, ...REST], OPTIONS), []],
  'that option, when it is passed': [loop([`[ $skip = yes ] || ${DRAIN}`, ...REST], OPTIONS), ['no-drain@4'], ['-s']],
  'an option that forces the work': [loop([`${DRAIN} || [ "\${FORCE:-0}" = 1 ] || exit 1`, ...REST]), []],
  'an ignored check beside such an option': [
    loop([`[ $skip = yes ] || ${DRAIN}`, REBOOT, 'sleep 90', `${READY} || true`, UNCORDON], OPTIONS),
    ['check-ignored@6'],
  ],
  'two options that force the work': [loop([`${DRAIN} || [ "\${A:-0}" = 1 ] || [ "\${B:-0}" = 1 ] || exit 1`, ...REST]), []],
  'jobs with more states than the limit': [
    `f() { ${DRAIN} && ${KUBELET} && ${READY} && ${UNCORDON}; }\nfor n in a b c; do f & done; for n in x y z; do f & done; wait`,
    ['concurrent@2', 'unread@1'],
  ],
  'a dry run beside such an option': [
    loop([`[ $skip = yes ] || run ${DRAIN}`, `run ${REBOOT}`, `[ $dry = yes ] || ${BOOTED}`, `run ${UNCORDON}`], `${OPTIONS}; ${RUN}`),
    [],
  ],
  'a dry run by default': [loop([`$RUN ${DRAIN} || true`, ...REST], 'RUN=echo; [ "$1" != -y ] || RUN='), ['drain-ignored@3']],

  'a skipped node that stays cordoned': [loop([`${DRAIN} || continue`, ...REST]), ['skipped-while-cordoned@3']],
  'a skipped node that is put back': [loop([`${DRAIN} || { ${UNCORDON}; continue; }`, ...REST]), []],
  jobs: [loop([`(${DRAIN}; ${WORK}; ${UNCORDON}) &`]), ['concurrent@3']],
  'a job for one chosen node': [loop([`if [ "$n" = "$CHOSEN" ]; then ${JOB} fi`]), []],
  'a job after all other nodes are skipped': [loop(['[[ $n != "$1" ]] && continue', JOB]), []],
  'jobs for all but one node': [loop(['[ "$n" = "$CHOSEN" ] && continue', JOB]), ['concurrent@4']],
  'jobs for the nodes that match a pattern': [loop([`if [[ $n == $CHOSEN ]]; then ${JOB} fi`]), ['concurrent@3']],
  'jobs for a name that each iteration reads': [
    loop(['own=$(ssh "$n" hostname)', `if [ "$n" = "$own" ]; then ${JOB} fi`]),
    ['concurrent@4'],
  ],
  'jobs for the nodes of one role': [
    `set -e; while read -r n role; do old=$(${BOOT_ID})\nif [ "$role" = worker ]; then ${JOB} fi; done < "$1"`,
    ['concurrent@2'],
  ],
  'jobs for each of the chosen nodes': [
    `set -e; for c in $CHOSEN; do for n in $ALL; do old=$(${BOOT_ID})\nif [ "$n" = "$c" ]; then ${JOB} fi; done; done`,
    ['concurrent@2', 'skipped-while-cordoned@2'],
  ],
  'services that stop together': [loop(['ssh "$n" systemctl stop k3s &']), ['drained-first?@3', 'one-at-a-time?@3']],
  'jobs in batches': [
    loop([`(${DRAIN}; ${WORK}; ${UNCORDON}) &`, '(( ++i % 2 )) || wait']),
    ['one-at-a-time?@2', 'skipped-while-cordoned@3'],
  ],
  'one loop for the drains': [
    `set -e\nfor n in a b c d; do ${DRAIN}; done\nfor n in a b c d; do old=$(${BOOT_ID}); ${WORK}; ${UNCORDON}; done`,
    ['all-drained@2', 'one-at-a-time?@2'],
  ],
  'nodes that are retired': [`set -e\nfor n in a b c; do ${DRAIN} || true; done`, []],

  'no check': [loop([DRAIN, REBOOT, 'sleep 300', UNCORDON]), ['no-check@4']],
  'a wait for Ready after a restart': [loop([DRAIN, KUBELET, READY, UNCORDON]), ['check-passes-at-once@5']],
  'the same after a pause': [loop([DRAIN, KUBELET, 'sleep 60', READY, UNCORDON]), []],
  'the same for one node': [['set -e; n=$1', DRAIN, KUBELET, READY, UNCORDON].join('\n'), []],
  'a wait for the version': [
    loop([DRAIN, KUBELET, 'kubectl wait "node/$n" --for=jsonpath={.status.nodeInfo.kubeletVersion}=v1.34.3', UNCORDON]),
    [],
  ],
  'a poll for the version': [loop([DRAIN, KUBELET, `until [ "$(${VERSION})" = v1.34.3 ]; do sleep 5; done`, UNCORDON]), []],
  'a poll for a version that the operator sets': [
    loop([DRAIN, KUBELET, `until ${VERSION} | grep -q "$TO"; do sleep 5; done`, UNCORDON]),
    [],
  ],
  'a poll for the version in a function': [
    loop([
      `f() { for i in $(seq 30); do v=$(${VERSION}); [[ $v == "v$1" ]] && return; sleep 5; done; return 1; }`,
      DRAIN,
      KUBELET,
      'f "$1"',
      UNCORDON,
    ]),
    [],
  ],
  'a poll for the version that gives up in silence': [
    loop([DRAIN, KUBELET, `for i in $(seq 30); do [ "$(${VERSION})" = "$TO" ] && break; sleep 5; done`, UNCORDON]),
    ['check-ignored@5'],
  ],
  'a poll for any version': [
    loop([DRAIN, KUBELET, `until ${VERSION} | grep -q '^v'; do sleep 5; done`, UNCORDON]),
    ['checked-before-next?@5'],
  ],
  'a restart that does not block': [
    loop([DRAIN, 'ssh "$n" systemctl restart --no-block k3s-agent', READY, UNCORDON]),
    ['check-passes-at-once@5'],
  ],
  'a person who goes on': [loop([DRAIN, REBOOT, 'read -p "Is it back?"', UNCORDON]), []],
  'a poll that gives up in silence': [
    loop([DRAIN, REBOOT, 'sleep 60', `for i in $(seq 30); do kubectl get node "$n" | grep -qw Ready && break; sleep 5; done`, UNCORDON]),
    ['check-ignored@6'],
  ],
  'an unknown poll': [loop([DRAIN, REBOOT, 'until ./healthy.sh "$n"; do sleep 5; done', UNCORDON]), ['checked-before-next?@5']],
  'an unknown poll that gives up in silence': [
    loop([DRAIN, REBOOT, 'for i in $(seq 30); do ./healthy.sh "$n" && break; sleep 5; done', UNCORDON]),
    ['check-ignored@5', 'checked-before-next?@5'],
  ],
  'a value that is read once': [
    loop([DRAIN, REBOOT, `id=$(${BOOT_ID})`, 'while [ "$id" = "$old" ]; do sleep 5; done', UNCORDON]),
    ['check-never-ends@6', 'checked-before-next?@6'],
  ],

  'no uncordon': [loop([DRAIN, WORK]), ['never-uncordoned@3']],
  'an uncordon in a trap': [['set -e; n=$1', `trap '${UNCORDON}' EXIT`, DRAIN, REBOOT].join('\n'), []],
  'an uncordon on one path': [
    loop([DRAIN, 'ssh "$n" apt-get -y upgrade', `if [ -f "/tmp/$n" ]; then ${UNCORDON}; fi`]),
    ['left-cordoned@3'],
  ],
  'an uncordon by another subcommand': [
    `set -e; n=$2\ncase $1 in begin) ${DRAIN}; ${REBOOT} ;;\nend) ${UNCORDON} ;; esac`,
    ['put-back?@3'],
  ],
  'an uncordon before the return': [loop([DRAIN, REBOOT, UNCORDON, BOOTED]), ['uncordoned-before-return@5']],

  'a release that is only started': [loop([DRAIN, RKE2, 'ssh "$n" systemctl start rke2-server', UNCORDON]), ['never-loaded@4']],
  'a release that is restarted': [loop([DRAIN, RKE2, 'ssh "$n" systemctl restart rke2-server', READY, UNCORDON]), []],

  'a node that was cordoned before': [
    loop(['was=$(kubectl get node "$n" -o jsonpath={.spec.unschedulable})', DRAIN, WORK, `[ "$was" = true ] || ${UNCORDON}`]),
    [],
  ],
  'a list of failures that ends the loop': [
    loop(['[ ${#failed[@]} -eq 0 ] || break', `${DRAIN} || { failed+=("$n"); continue; }`, ...REST], 'set -e; failed=()'),
    ['one-at-a-time?@3'],
  ],
  'a function of a missing library': [loop([`${DRAIN} || die`, ...REST], 'source /opt/lib.sh'), ['drained-first?@3']],
  'a function that the arguments name': [
    `set -e; work() { ${WORK}; }\nroll() { n=$1; old=$(${BOOT_ID}); ${DRAIN}; work; ${UNCORDON}; }\n"$@"`,
    [],
  ],
  'a mistake in such a function': [`roll() { n=$1; ${DRAIN}; ${REBOOT}; ${UNCORDON}; }\n"$@"`, ['drain-ignored@1']],
  'a function with a prefix': [
    `cmd_list() { kubectl get nodes; }\ncmd_roll() { n=$1; ${DRAIN}; ${REBOOT}; ${UNCORDON}; }\nc=\${1:-list}; shift; "cmd_$c" "$@"`,
    ['drain-ignored@2'],
  ],
  'work that the arguments name': [`usage() { exit 2; }\n${DRAIN}\n"$@"\n${UNCORDON}`, ['drain-ignored@2']],
  'a menu': [`n=$1; select c in a b c; do case $c in a) ${DRAIN} ;; b) ${REBOOT} ;; c) ${UNCORDON} ;; esac; done`, []],
  'a script of waves': ['while premortem waves --next; do :; done', ['unread@1']],
};

for (const [title, [script, outcomes, args]] of Object.entries(CASES)) test(title, () => assert.equal(outcomesOf(script, args), outcomes));

test('the time does not grow with the number of paths', () => {
  const conditions = Array.from({ length: 60 }, (_, index) => `if [ "$V${index}" = 1 ]; then sleep 1; fi`);
  assert.equal(outcomesOf(loop([`${DRAIN} || true`, ...conditions, ...REST])), ['drain-ignored@3']);
});

test.run();

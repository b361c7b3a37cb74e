import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { actionsOf } from '../../../src/model/plan.js';
import { CLUSTER, cluster, runbook } from './helpers.js';

/** The simulated gates of a runbook, apart from those that only show that a host is up. */
function gatesIn(file, text) {
  const { pairs, findings } = read([runbook(file, text, { files: { 'hosts.ini': 'cp-[1:3]' } }), cluster]);
  assert.equal(
    findings.filter(({ doubt, plan }) => doubt && plan).map(({ message }) => message),
    [],
  );
  const gates = actionsOf(pairs[0].plan.steps).flatMap((step) => step.gates);
  return gates.filter((gate) => typeof gate === 'string' && gate !== 'host-up').join();
}

const until = (check) => `until ${check}; do sleep 5; done`;
const READY = 'https://cp-1:6443/readyz';
const replicas = (field) => `"$(kubectl -n shop get deploy web -o jsonpath='{.status.${field}}')"`;
const CODE = `"$(curl -sk -o /dev/null -w '%{http_code}' ${READY})"`;
const PODS = 'kubectl -n shop get pods -l app=web';
const RETRY = '--retry 60 --retry-delay 5 --retry-all-errors';

for (const [gate, careful, careless] of [
  ['apiserver-ready', until(`curl -ksf "${READY}?verbose"`), until('curl -ksf "https://api.example.com:6443/readyz?verbose"')],
  ['apiserver-ready', until(`curl -sk ${READY}?verbose | grep -q 'check passed'`), until(`curl -sk ${READY}?verbose | grep -q ok`)],
  ['apiserver-ready', until(`curl -skf ${READY} | grep -q ok`), until(`curl -sk ${READY} | grep -q ok`)],
  ['apiserver-ready', until(`curl -sk ${READY} | grep -qx ok`), until('curl -skf https://cp-1:6443/livez')],
  ['pods-ready', ...['! %s | grep -q 0/1', '%s | grep -q Running'].map((check) => until(check.replace('%s', PODS)))],
  ['pods-ready', until(`! ${PODS} | grep -qE 'Pending|0/1'`), until(`! ${PODS} | grep -q Pending`)],
  ['apiserver-ready', until(`[ ${CODE} = 200 ]`), until(`[ ${CODE} != 000 ]`)],
  ['apiserver-ready', until(`wget -q -O- ${READY}`), until(`curl -ks ${READY}`)],
  ['apiserver-ready', until('kubectl -s https://cp-1:6443 get --raw /readyz?verbose'), until('kubectl get --raw /readyz?verbose')],
  ['apiserver-ready', until('curl -f --resolve api:6443:192.0.2.11 https://api:6443/readyz'), until(`curl -f --connect-to ::lb: ${READY}`)],
  ['apiserver-ready', `curl -ksf ${RETRY} ${READY}`, `curl -ks ${RETRY} ${READY}`],
  ['apiserver-ready', `curl -ksf ${READY}`, `curl -ksf ${READY} || true`],
  ['etcd-healthy', until('ssh cp-1 curl -sf http://127.0.0.1:2381/health'), until('ssh cp-2 curl -sf http://127.0.0.1:2381/health')],
  ['etcd-healthy', until('ssh cp-1 etcdctl endpoint health'), until('ssh cp-1 ETCDCTL_ENDPOINTS=cp-2:2379 etcdctl endpoint health')],
  ['etcd-healthy', 'etcdctl --endpoints=https://192.0.2.11:2379 endpoint health', 'etcdctl --endpoints=cp-2:2379 endpoint health'],
  ['etcd-healthy', ...[1, 2].map((n) => until(`kubectl -n kube-system exec etcd-cp-${n} -- etcdctl endpoint health`))],
  ['pods-ready', until(`[ ${replicas('readyReplicas')} -ge 2 ]`), until(`[ ${replicas('readyReplicas')} -ge 1 ]`)],
  ['pods-ready', until(`[ -z ${replicas('unavailableReplicas')} ]`), until(`[ -n ${replicas('replicas')} ]`)],
  ['pods-ready', ...[2, 1].map((n) => `kubectl -n shop wait --for=jsonpath='{.status.readyReplicas}'=${n} deploy/web --timeout=5m`)],
])
  test(`a script waits with ${careful}, and not with ${careless}`, () => {
    const script = (check) => `set -e\nssh cp-1 systemctl restart kubelet\n${check}\nssh cp-2 systemctl restart kubelet`;
    assert.equal([gatesIn('run.sh', script(careful)), gatesIn('run.sh', script(careless))], [gate, '']);
  });

const DATABASE = '    - { name: db, namespace: shop, kind: StatefulSet, labels: { app: db }, pods: [{ name: db-0, node: worker-1 }] }\n';
const withDatabase = parseInput({ file: 'cluster.yaml', text: CLUSTER + DATABASE });

for (const [check, expected] of [
  [`[ ${replicas('readyReplicas')} -ge 2 ]`, ['web']],
  [`! ${PODS} | grep -q 0/1`, ['web']],
  ['! kubectl get pods -A | grep web | grep -q 0/1', ['web']],
  ['! kubectl get pods -A | grep -q 0/1', undefined],
] as const)
  test(`a loop on ${check} waits for ${expected?.join() ?? 'all pods'}`, () => {
    const { pairs } = read([runbook('run.sh', `kubectl drain worker-1\n${until(check)}`), withDatabase]);
    const { gates, pods } = actionsOf(pairs[0].plan.steps).at(-1);
    assert.equal([gates, pods?.map((name) => name.split('/').at(-1))], [['pods-ready'], expected]);
  });

const uri = (url, condition, more = '') => `uri: { url: "${url}"${more} }, register: r, until: "${condition}", retries: 30`;
const OWN = 'https://localhost:6443/readyz';

for (const [gate, careful, careless] of [
  ['apiserver-ready', uri(`${OWN}?verbose`, 'r.status == 200'), uri('https://api.example.com:6443/readyz', 'r.status == 200')],
  ['apiserver-ready', uri(OWN, 'r is succeeded'), uri(OWN, 'r is succeeded', ', status_code: [200, 500]')],
  ['apiserver-ready', `uri: { url: "${OWN}" }`, 'uri: { url: "https://api.example.com:6443/readyz" }'],
  ['etcd-healthy', ...['127.0.0.1', 'cp-3'].map((host) => uri(`http://${host}:2381/health`, "r.json.health == 'true'"))],
])
  test(`a playbook waits with ${careful}, and not with ${careless}`, () => {
    const site = (task) => `- { hosts: cp-1, tasks: [{ service: { name: kubelet, state: restarted } }, { ${task} }, { reboot: {} }] }`;
    assert.equal([gatesIn('site.yml', site(careful)), gatesIn('site.yml', site(careless))], [gate, '']);
  });

test.run();

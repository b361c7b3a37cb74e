/** A wait counts only if it holds in every state before the healthy one, and only for as long as its limit allows. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { EARLY_POLLS } from '../../../src/model/gate-command.js';
import { stepsOf } from './helpers.js';

const NAMES = { [EARLY_POLLS.silent]: 'ends if silent', [EARLY_POLLS.failing]: 'ends if failing' };

function describe({ gate = [], continueAfter, wait, action, duration }) {
  const gates = [gate].flat().map((one) => (typeof one === 'string' ? one : (NAMES[one.command] ?? 'unknown')));
  const limit = continueAfter && !gates[0].startsWith('ends') ? `for ${continueAfter}` : [];
  return [gates, limit, wait ?? [], action === 'wait' ? duration : []].flat();
}

const waitsIn = (file, text) =>
  stepsOf(file, text, { files: { 'hosts.ini': 'cp-[1:3]' } })
    .steps.flatMap(describe)
    .join(' ');

const until = (check) => `until ${check}; do sleep 5; done`;
const loopWhile = (check) => `while ${check}; do sleep 5; done`;
const READY = 'https://cp-1:6443/readyz';
const HEALTH = 'http://cp-1:2381/health';
const codeOf = (url) => `"$(curl -sk -o /dev/null -w '%{http_code}' ${url})"`;
const RAW = 'kubectl --server https://cp-1:6443 get --raw /readyz';
const STATUS = `"$(kubectl get node cp-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')"`;
const BOOT_ID = 'ssh cp-1 cat /proc/sys/kernel/random/boot_id';
const POLL = until(`curl -fsk ${READY}`);

for (const [wait, expected] of [
  [loopWhile(`curl -sk ${READY} | grep -q failed`), 'ends if silent'],
  [loopWhile(`curl -s ${HEALTH} | grep -q false`), 'ends if silent'],
  [loopWhile(`[ ${codeOf(READY)} = 500 ]`), 'ends if silent'],
  [until(`[ ${codeOf(READY)} -lt 400 ]`), 'ends if silent'],
  [loopWhile(`[ ${codeOf(READY)} = 000 ]`), 'ends if failing'],
  [loopWhile(`[[ ${codeOf(READY)} =~ 000|500 ]]`), 'apiserver-ready'],
  [loopWhile(`[[ ${codeOf(HEALTH)} =~ 000|500 ]]`), 'ends if failing'],
  [loopWhile(`[[ ${codeOf(HEALTH)} =~ 000|503 ]]`), 'etcd-healthy'],
  [loopWhile(`{ curl -fsk ${READY}; [ $? = 22 ]; }`), 'ends if silent'],
  [loopWhile(`{ wget -qO- ${READY}; [ $? = 4 ]; }`), 'ends if failing'],
  [until(`curl -sk ${READY}`), 'ends if failing'],
  [until(`curl -sk --fail-with-body ${READY} | grep -q ok`), 'ends if failing'],
  [until(`wget -qO- --content-on-error ${READY} | grep -q ok`), 'ends if failing'],
  [until(`[ -n "$(curl -fsSk ${READY} 2>&1)" ]`), 'ends if silent'],
  [until(`[ -n "$(curl -fsk ${READY} 2>&1)" ]`), 'apiserver-ready'],
  [until(`${RAW} 2>&1 | grep -q ok`), 'ends if failing'],
  [until(`ssh cp-2 ${RAW} 2>&1 | grep -q ok`), 'host-up'],
  [until(`curl -fsk ${READY} || ! let 'i++ < 3'`), 'apiserver-ready for 15s'],
  [until(`${RAW} | grep -q ok`), 'apiserver-ready'],
  [loopWhile(`${RAW} 2>&1 | grep -q failed`), 'ends if silent'],
  [until(`curl -s ${HEALTH} | jq -e '.health == "true"'`), 'unknown'],
  [`set -o pipefail; ${until(`curl -s ${HEALTH} | jq -e '.health == "true"'`)}`, 'etcd-healthy'],
  [loopWhile(`[[ "$(ssh cp-1 curl -sk -o /dev/null -w '%{http_code}' ${READY})" =~ 000|500 ]]`), 'ends if silent'],
  [loopWhile('kubectl --server https://cp-1:6443 get node cp-1 | grep -q NotReady'), 'ends if silent'],
  [loopWhile('kubectl --server https://cp-2:6443 get node cp-1 | grep -q NotReady'), 'node-ready'],
  [loopWhile(`[ ${STATUS} = Unknown ]`), 'ends if failing'],
  [loopWhile(`[ ${STATUS} != True ]`), 'node-ready'],
  [loopWhile(`[ "$(${BOOT_ID})" = "$before" ]`), 'host-down'],
  [until(`now=$(${BOOT_ID}) && [ "$now" != "$before" ]`), 'host-up node-rebooted'],

  [`timeout 20 timeout 600 bash -c '${POLL}'`, 'apiserver-ready for 20s'],
  [`timeout $LIMIT bash -c '${POLL}'`, 'apiserver-ready for 0s'],
  [`timeout 0 bash -c '${POLL}'`, 'apiserver-ready'],
  [`timeout 20 bash -c 'sleep 15; sleep 15'`, '20s'],
  [`timeout 20 bash -c '${until('kubectl get nodes')}'`, 'unknown for 20s'],
  [`for i in 1 2 3; do ssh cp-1 curl -fsk ${READY} && break; sleep 5; done`, 'host-up apiserver-ready for 15s'],
  [`for i in 1 2 3; do curl -fsk ${READY} && [ -d /mnt ] && break; sleep 5; done`, 'apiserver-ready for 15s unknown for 15s'],
  [`curl -fsk --retry 99 --retry-all-errors --retry-max-time $LIMIT ${READY} || true`, ''],
  ['kubectl wait --for=condition=Ready node/cp-1 --timeout=${LIMIT}s || true', 'node-ready for 0s'],
  ['kubectl wait --for=condition=Ready node/cp-1 --timeout=-1s || true', 'node-ready'],
  ['kubectl -n shop rollout status deploy/web --timeout=$LIMIT || true', 'pods-ready for 0s'],
  [`kubectl -n shop wait --for=jsonpath='{.status.readyReplicas}'=2 deploy/web --timeout=5s || true`, 'unknown for 5s'],
  ['kubectl -n kube-system wait --for=condition=Ready pod/etcd-cp-2 --timeout=1.5m || true', 'etcd-healthy for 1.5m'],
])
  test(`after a reboot, ${wait} is read as: ${expected}`, () =>
    assert.is(waitsIn('run.sh', `before=$(${BOOT_ID})\nssh cp-1 reboot\n${wait}\nssh cp-2 reboot`), expected));

const uri = (more = '') => `uri: { url: "${READY}", return_content: true${more} }, register: r`;
const retried = (task, condition) => `${task}, until: "${condition}", retries: 60`;
const CURL = `command: "curl -fsk ${READY}", register: r, failed_when: false`;

for (const [task, expected] of [
  [retried(uri(', status_code: [200, 500, -1]'), 'r.status != 500'), 'ends if silent'],
  [retried(uri(', status_code: [200, 500, -1]'), 'r.status != -1'), 'ends if failing'],
  [retried(uri(', status_code: [500, -1, 200]'), 'r.status == 200'), 'apiserver-ready'],
  [retried(uri(', status_code: [200, 500, -1]'), "'ok' in r.content"), 'ends if failing'],
  [retried(uri(), "r.content == 'ok'"), 'apiserver-ready'],
  [`${uri(', status_code: [200, -1]')}, retries: 60`, 'ends if silent'],
  [uri(', status_code: [200, -1]'), ''],
  [retried(CURL, 'r.rc != 22'), 'ends if silent'],
  [retried(CURL, 'r.rc != 7'), 'ends if failing'],
  [retried(CURL, 'r.rc == 0'), 'apiserver-ready for 300s'],
  [retried(CURL.replace(', failed_when: false', ''), 'r.rc == 0'), 'apiserver-ready'],
  [`shell: "${POLL}", timeout: 20, ignore_errors: true`, 'apiserver-ready for 20s'],
  [`shell: "${POLL}", async: 20, poll: 5, ignore_errors: true`, 'apiserver-ready for 20s'],
  [`shell: "${POLL}", timeout: 20`, 'apiserver-ready'],
  ['wait_for_connection: { timeout: "{{ limit }}" }, ignore_errors: true', 'host-up for 0s'],
  ['k8s_info: { kind: Deployment, namespace: shop, name: web, wait: true, wait_timeout: 7 }, ignore_errors: true', 'pods-ready for 7s'],
  ['pause: { seconds: 600 }, timeout: 20, ignore_errors: true', '20s'],
])
  test(`in a playbook, ${task} is read as: ${expected}`, () =>
    assert.is(
      waitsIn('site.yml', `- { hosts: cp-1, tasks: [{ shell: reboot }, { ${task} }, { shell: reboot, delegate_to: cp-2 }] }`),
      expected,
    ));

test.run();

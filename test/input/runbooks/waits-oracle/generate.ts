/** Seeded scripts that restart or reboot the control-plane nodes in turn, and poll each in one of many ways. */
import { randomIntegers } from '../../../property.js';

export const NODES = ['cp-1', 'cp-2', 'cp-3'];

const MANIFESTS = '/etc/kubernetes/manifests';
const BOOT_ID = 'ssh $n cat /proc/sys/kernel/random/boot_id';
const READY_STATUS = `kubectl get node $n -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'`;

function picker(seed) {
  const below = randomIntegers(seed);
  return (...options) => options[below(options.length)];
}

/** A test that succeeds while its author takes the server to be healthy, or else while it is not. */
const whenHealthy = (text) => ({ text, isNegative: false });
const whenUnhealthy = (text) => ({ text, isNegative: true });

function bodyTest(pick, request, { good, bad }) {
  const output = `${request}${pick('', '', ' 2>&1', ' 2>/dev/null')}`;
  return pick(
    whenHealthy(`${output} | grep -q '${good}'`),
    whenHealthy(`${output} | grep -q '${good}'`),
    whenHealthy(`${output} | grep -qx '${good}'`),
    whenHealthy(`[ "$(${output})" = '${good}' ]`),
    whenHealthy(`[[ "$(${output})" == *'${good}'* ]]`),
    whenHealthy(`[ -n "$(${output})" ]`),
    whenHealthy(`[[ "$(${output})" != *${bad}* ]]`),
    whenUnhealthy(`${output} | grep -q ${bad}`),
    whenUnhealthy(`${output} | grep -qv '${good}'`),
    whenUnhealthy(`${output} | grep -qiE '${bad}|refused|error'`),
    whenUnhealthy(`[ "$(${output})" != '${good}' ]`),
    whenUnhealthy(`[ -z "$(${output})" ]`),
  );
}

function codeTest(pick, request, { code }) {
  const printed = `"$(${request}${pick('', '', ' || true', ' || echo 000')})"`;
  return pick(
    whenHealthy(`[ ${printed} = 200 ]`),
    whenHealthy(`[ ${printed} -eq 200 ]`),
    whenHealthy(`[ ${printed} -lt 400 ]`),
    whenHealthy(`[ ${printed} != 000 ]`),
    whenHealthy(`${request} | grep -q 200`),
    whenUnhealthy(`[ ${printed} != 200 ]`),
    whenUnhealthy(`[ ${printed} -ne 200 ]`),
    whenUnhealthy(`[ ${printed} = ${code} ]`),
    whenUnhealthy(`[ ${printed} -ge 500 ]`),
    whenUnhealthy(`[[ ${printed} =~ ^(000|5..)$ ]]`),
  );
}

const statusTest = (pick, request) =>
  pick(
    whenHealthy(request),
    whenHealthy(request),
    whenHealthy(`${request} >/dev/null 2>&1`),
    whenHealthy(`out=$(${request})`),
    whenHealthy(`${request} | cat`),
    whenUnhealthy(`{ ${request}; [ $? -ne 0 ]; }`),
    whenUnhealthy(`{ ${request}; [ $? -eq ${pick(1, 7, 22)} ]; }`),
  );

const API_SERVER = { url: (host) => `https://${host}:6443/readyz`, good: 'ok', bad: 'failed', code: 500 };
const ETCD = { url: (host) => `http://${host}:2381/health`, good: 'true', bad: 'false', code: 503 };

function healthTest(pick, server) {
  const isRemote = pick(false, false, true);
  const host = isRemote ? '127.0.0.1' : '$n';
  const sent = (command) => (isRemote ? `ssh $n ${command}` : command);
  const url = server.url(host);
  const curl = sent(`curl ${pick('-fsk', '-fsk', '-fsSk', '-sk', '-sSk', '-sk --fail-with-body', '-fsk -m 5')} ${url}`);
  const wget = sent(`wget ${pick('-qO-', '-qO-', '-q --spider', '-qO- --content-on-error')} --no-check-certificate ${url}`);
  const own =
    server === ETCD
      ? sent(`etcdctl --endpoints=https://${host}:2379 endpoint health`)
      : sent(`kubectl --server https://${host}:6443 get --raw /readyz`);
  const words = server === ETCD ? { good: 'is healthy', bad: 'unhealthy' } : server;
  return pick(
    () => statusTest(pick, curl),
    () => statusTest(pick, pick(curl, wget)),
    () => statusTest(pick, own),
    () => bodyTest(pick, curl, server),
    () => bodyTest(pick, pick(curl, wget), server),
    () => bodyTest(pick, own, words),
    () => codeTest(pick, sent(`curl ${pick('-sk', '-fsk')} -o /dev/null -w '%{http_code}' ${url}`), server),
  )();
}

function pollingLoop(pick, { text, isNegative }) {
  const done = isNegative ? `! ${text}` : text;
  const pending = isNegative ? text : `! ${text}`;
  const plain = isNegative ? `while ${text}; do sleep 5; done` : `until ${text}; do sleep 5; done`;
  const seconds = pick(10, 120, 1800, 1800, 1800);
  const tries = seconds / 5;
  const giveUp = pick('break', 'exit 1');
  const quoted = `'${plain.replaceAll("'", `'\\''`)}'`;
  const limited = (limit, command) => `export n\ntimeout ${limit} ${command}${pick('', ' || true', ' || exit 1')}`;
  return pick(
    plain,
    plain,
    plain,
    `until ${done}; do sleep 5; done`,
    `while ${pending}; do sleep 5; done`,
    `while true; do if ${done}; then break; fi; sleep 5; done`,
    `while :; do ${pending} || break; sleep 5; done`,
    `healthy() { ${done}; }\nuntil healthy; do sleep 5; done`,
    `for i in $(seq ${tries}); do ${done} && break; sleep 5; done`,
    `for ((i = 0; i < ${tries}; i++)); do if ${done}; then break; fi; sleep 5; done`,
    `await() { for i in $(seq ${tries}); do if ${done}; then return 0; fi; sleep 5; done; return 1; }\nawait${pick('', ' || true', ' || exit 1')}`,
    `i=0\nuntil ${done}; do i=$((i + 1)); [ $i -lt ${tries} ] || ${giveUp}; sleep 5; done`,
    `i=0\nwhile ${pending} && [ $i -lt ${tries} ]; do i=$((i + 1)); sleep 5; done`,
    `end=$((SECONDS + ${seconds}))\nuntil ${done}; do if ((SECONDS > end)); then ${giveUp}; fi; sleep 5; done`,
    `end=$(($(date +%s) + ${seconds}))\nuntil ${done} || [ "$(date +%s)" -ge $end ]; do sleep 5; done`,
    `for i in $(seq ${tries}); do ${done} && [ -d "$HOME" ] && break; sleep 5; done`,
    limited(seconds, `bash -c ${quoted}`),
    limited(seconds, `timeout 3600 bash -c ${quoted}`),
  );
}

const pause = (pick) => pick('', '', 'sleep 2', 'sleep 30', 'sleep 60', 'timeout 2 sleep 60 || true');

function reboot(pick) {
  const untilUp = 'until ssh $n true; do sleep 5; done';
  const untilNotReady = 'until kubectl get node $n | grep -qw NotReady; do sleep 5; done';
  const wait = pick(
    pause(pick),
    pause(pick),
    untilUp,
    `sleep 30\n${untilUp}`,
    untilNotReady,
    `${untilNotReady}\nuntil kubectl get node $n | grep -qw Ready; do sleep 5; done`,
    `${untilNotReady}\nwhile [ "$(${READY_STATUS})" = Unknown ]; do sleep 5; done`,
    `while ssh $n true; do sleep 2; done\n${pick('', untilUp)}`,
    `while [ "$(${BOOT_ID})" = "$boot" ]; do sleep 2; done`,
    `until now=$(${BOOT_ID}) && [ "$now" != "$boot" ]; do sleep 5; done`,
    'while curl -fsk https://$n:6443/readyz; do sleep 2; done',
  );
  return ['kubectl drain $n --ignore-daemonsets || exit 1', `boot=$(${BOOT_ID})`, 'ssh $n sudo systemctl reboot || true', wait];
}

function restart(pick, component) {
  const manifest = `${MANIFESTS}/${component}.yaml`;
  const away = pick(2, 30, 30, 30);
  return [`ssh $n 'sudo mv ${manifest} /root/ && sleep ${away} && sudo mv /root/${component}.yaml ${MANIFESTS}/'`, pause(pick)];
}

export function pollingScript(seed) {
  const pick = picker(seed);
  const target = pick('host', 'host', 'kube-apiserver', 'etcd');
  const server = { host: pick(API_SERVER, API_SERVER, ETCD), 'kube-apiserver': API_SERVER, etcd: pick(ETCD, ETCD, API_SERVER) }[target];
  const disruption = target === 'host' ? reboot(pick) : restart(pick, target);
  const lines = [
    '#!/bin/bash',
    pick('', 'set -e', 'set -euo pipefail', 'set -o pipefail'),
    `for n in ${NODES.join(' ')}; do`,
    ...disruption,
    pollingLoop(pick, healthTest(pick, server)),
    target === 'host' && 'kubectl uncordon $n',
    'done',
  ];
  return `${lines.filter(Boolean).join('\n').replaceAll('\n\n', '\n')}\n`;
}

/**
 * `npm run lab -- installer FIRST COUNT` edits the manifests or the configuration of kubeadm at random. It compares what the next kubeadm
 * writes with the findings of `lint` and `upgradable`, and with the verdict of the gate. It exits with 1 if any case is wrong.
 *
 * It needs root, because kubeadm runs in a temporary root folder and in a network namespace of its own. `KUBEADMS` lists further releases
 * of kubeadm, separated by colons.
 * 1. kubeadm writes the static Pods for a random configuration. From 1.32 on, it also prints kube-proxy and CoreDNS.
 * 2. One setting is edited in the manifest, in the configuration, or in both. The flags come from the help texts of the real components,
 *   and from a list of common edits.
 * 3. The next minor version of kubeadm, or else the same one, writes everything again. What differs, apart from kubeadm's own new defaults,
 *   is the expected result.
 * 4. The real `collect` reads both states through a stand-in for kubectl. `lint` and `upgradable` get the first snapshot, and the gate gets
 *   both.
 */
import { compareUpgrade, faultsOf } from './compare.js';
import { releases } from './kubeadm.js';

const [first = 1, count = 100] = process.argv.slice(2).map(Number);
const available = releases();
console.log(`kubeadm ${available.map(({ version }) => version).join(', ')}`);

const results = Array.from({ length: count }, (_, index) => {
  const result = compareUpgrade(first + index, available);
  const faults = faultsOf(result);
  for (const line of [...faults, ...result.hidden.map((key) => `not checked: ${key}`)])
    console.log(`${first + index} (${result.title}): ${line}`);
  return { ...result, faults };
});

const countOf = (test) => results.filter(test).length;
const having = (start: string) => countOf(({ faults }) => faults.some((fault) => fault.startsWith(start)));
const harmful = countOf((result) => result.harmful.length > 0);
const harmless = countOf((result) => result.harmful.length === 0 && result.expected.length > 0);
console.log(`${count} edits: ${harmful} harmful, ${harmless} harmless, ${count - harmful - harmless} lasting or without effect`);
console.log(
  `lint: ${having('missed')} missed, ${countOf(({ hidden }) => hidden.length > 0)} not checked, ${having('false alarm')} false alarms`,
);
console.log(`upgradable: ${having('disagreement')} differ from lint`);
console.log(`gate: ${having('false pass')} false passes, ${having('false block')} false blocks`);
console.log(`credentials: ${having('leak')} leaked`);
process.exit(countOf(({ faults }) => faults.length > 0) === 0 ? 0 : 1);

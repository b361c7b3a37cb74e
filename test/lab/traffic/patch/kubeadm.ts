/** kubeadm's certificates, static pods and add-ons. */
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { dump, loadAll } from 'js-yaml';
import { addressOf, BRIDGE_ADDRESS, SERVICE_RANGE } from '../network.js';
import { imageOf, tagOf } from './images.js';
import type { Shape } from './shape.js';

export const KUBECONFIG = join(tmpdir(), 'admin.conf');
export const DNS_ADDRESS = '10.96.0.10';
const [PKI, CONFIG] = [join(tmpdir(), 'pki'), join(tmpdir(), 'kubeadm.yaml')];
const ENDPOINT = `${BRIDGE_ADDRESS}:6443`;
const apiVersion = 'kubeadm.k8s.io/v1beta4';

const flags = (values: Record<string, string>) => Object.entries(values).map(([name, value]) => ({ name, value }));

const clusterOf = (shape: Shape) => ({
  apiVersion,
  kind: 'ClusterConfiguration',
  clusterName: 'lab',
  kubernetesVersion: tagOf(shape, 'kube-apiserver'),
  controlPlaneEndpoint: ENDPOINT,
  imageRepository: 'lab.invalid',
  encryptionAlgorithm: 'ECDSA-P256',
  networking: { podSubnet: '10.244.0.0/16', serviceSubnet: SERVICE_RANGE },
  dns: { imageTag: tagOf(shape, 'coredns') },
  controllerManager: { extraArgs: flags({ 'flex-volume-plugin-dir': '/var/lib/volume-plugins', 'allocate-node-cidrs': 'false' }) },
  etcd: {
    local: {
      imageTag: tagOf(shape, 'etcd'),
      extraArgs: flags({ 'initial-cluster': shape.servers.map((name) => `${name}=https://${addressOf(name)}:2380`).join() }),
    },
  },
});

/** With the zeros, kube-proxy leaves the machine's conntrack settings alone. */
const KUBE_PROXY = {
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  kind: 'KubeProxyConfiguration',
  oomScoreAdj: 0,
  conntrack: { maxPerCore: 0, tcpEstablishedTimeout: '0s', tcpCloseWaitTimeout: '0s' },
};

function configOf(name: string, cluster: object): string {
  const nodeRegistration = { name, criSocket: 'unix:///run/containerd/containerd.sock' };
  const init = { apiVersion, kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: addressOf(name) }, nodeRegistration };
  return [init, cluster, KUBE_PROXY].map((document) => dump(document)).join('---\n');
}

const phase = (...words: string[]) =>
  execFileSync('kubeadm', ['init', 'phase', ...words, '--config', CONFIG], { encoding: 'utf8', stdio: 'pipe' });

/** etcd 3.4 lacks two flags and two paths of kubeadm's manifest. */
const INSTALL_SERVER = `for phase in 'certs all' 'kubeconfig all' 'etcd local' 'control-plane all'; do kubeadm init phase $phase --config kubeadm.yaml; done
sed -Ei '/feature-gates|watch-progress-notify/d; s#/(livez|readyz)#/health#' /etc/kubernetes/manifests/etcd.yaml
cp /etc/kubernetes/super-admin.conf admin.conf && mv admin.conf '${KUBECONFIG}'`;

/** Creates the certificate authorities, and returns the files that install each node. */
export function prepareKubeadm(shape: Shape) {
  const cluster = clusterOf(shape);
  writeFileSync(CONFIG, configOf(shape.servers[0], { ...cluster, certificatesDir: PKI }));
  for (const authority of ['ca', 'etcd-ca', 'front-proxy-ca']) phase('certs', authority);
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  writeFileSync(join(PKI, 'sa.key'), privateKey.export({ type: 'sec1', format: 'pem' }));
  writeFileSync(join(PKI, 'sa.pub'), publicKey.export({ type: 'spki', format: 'pem' }));
  return (node: string) => ({
    'kubeadm.yaml': configOf(node, cluster),
    'install.sh': `mkdir -p /etc/kubernetes/manifests && cp -r '${PKI}' /etc/kubernetes/
${shape.servers.includes(node) ? INSTALL_SERVER : 'kubeadm init phase kubeconfig kubelet --config kubeadm.yaml'}
sed 's#server: .*#server: https://${ENDPOINT}#' /etc/kubernetes/kubelet.conf >kubeconfig\n`,
  });
}

export const uploadConfig = () => phase('upload-config', 'kubeadm', '--kubeconfig', KUBECONFIG);

const printed = (addon: string) => phase('addon', addon, '--print-manifest', '--kubeconfig', KUBECONFIG);

/** kube-proxy gets no privileges beyond its network namespace, and no files of the machine. */
export function kubeProxyObjects(shape: Shape) {
  const objects = loadAll(printed('kube-proxy')).filter(Boolean);
  const { spec } = objects.find(({ kind }) => kind === 'DaemonSet').spec.template;
  const [container] = spec.containers;
  spec.volumes = spec.volumes.filter(({ hostPath }) => !hostPath);
  Object.assign(container, {
    image: imageOf(shape, 'kube-proxy'),
    command: container.command.with(0, 'kube-proxy'),
    securityContext: { capabilities: { add: ['NET_ADMIN'] } },
    volumeMounts: container.volumeMounts.filter(({ name }) => name === 'kube-proxy'),
  });
  return objects;
}

/** CoreDNS forwards nothing, and version 1.8 lacks the cache's `disable`. */
export const dnsObjects = () => loadAll(printed('coredns').replace(/^ *(?:forward \.[^}]*}|disable .*)\n/gm, '')).filter(Boolean);

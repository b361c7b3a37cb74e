import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { resolved } from './exact-readings.js';

const OTHER = 'are simulated on the same cluster';
const between = (first, second) => resolved([first, 'kubectl cordon worker-1', second, 'kubectl uncordon worker-1']).doubts;

for (const login of [
  'az aks get-credentials -g shop -n @',
  'az aks get-credentials -g @ -n shop',
  'az account set -s @; az aks get-credentials -g shop -n shop',
  'aws eks update-kubeconfig --name @',
  'export AWS_PROFILE=@; aws eks update-kubeconfig --name shop',
  'export KUBECONFIG=/tmp/kc; aws eks update-kubeconfig --name @ --kubeconfig /tmp/kc',
  'eksctl utils write-kubeconfig --cluster @',
  'gcloud container clusters get-credentials @',
  'gcloud config set project @; gcloud container clusters get-credentials shop',
  'kops export kubeconfig @ --admin',
  'doctl kubernetes cluster kubeconfig save @',
  'talosctl -n @ kubeconfig',
  'oc login https://@:6443',
  'kubectl config set current-context @',
  'kubectl config set-context --current --cluster=@',
  'export KUBECONFIG=/tmp/kc; kubectl --kubeconfig /tmp/kc config use-context @',
  'cp ~/.kube/@ ~/.kube/config',
])
  test(`${login} is a doubt if it differs from the earlier one`, () => {
    const [staging, live] = ['staging', 'live'].map((name) => login.replace('@', name));
    assert.match(between(staging, live), OTHER);
    assert.match(between(':', live), OTHER);
    assert.is(between(live, live), '');
  });

test('a login whose cluster a program prints may differ each time', () => {
  const login = 'aws eks update-kubeconfig --name "$(cat cluster.txt)"';
  assert.match(between(login, login), OTHER);
});

test('a redirection into the kubeconfig may select another cluster', () =>
  assert.match(between(':', 'cat staging.conf >~/.kube/config'), OTHER));

test('a change of another file, or of the namespace, selects no cluster', () => {
  for (const command of [
    'az aks get-credentials -g shop -n other -f /tmp/other',
    'kubectl config set-context --current --namespace=shop',
    'chmod 600 ~/.kube/config',
    'cp ~/.kube/config /tmp/config.bak',
  ])
    assert.is(between(':', command), '', command);
});

test.run();

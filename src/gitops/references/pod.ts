/** The references of a pod spec (https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/). */
import { below, linksTo } from '../../model/links.js';
import type { ReferenceTable } from './table.js';

const CLAIM = 'volumes.ephemeral.volumeClaimTemplate';
const PROBES = 'livenessProbe readinessProbe startupProbe';
const HOOKS = 'lifecycle.postStart lifecycle.preStop';
const DOWNWARD_ITEMS = 'containers.env.valueFrom volumes.downwardAPI.items volumes.projected.sources.downwardAPI.items';
const DRIVERS_WITH_SECRET = 'cephfs cinder flexVolume iscsi rbd scaleIO storageos';

/** `containers` also stands for init containers and ephemeral ones. */
export const POD_TABLE: ReferenceTable = {
  links: [
    ...linksTo('Secret', `volumes.azureFile.secretName ${below(below('volumes', DRIVERS_WITH_SECRET), 'secretRef.name')}`),
    { path: 'serviceAccount', kind: 'ServiceAccount' },
    { path: 'resourceClaims.resourceClaimName', kind: 'ResourceClaim' },
    { path: 'resourceClaims.resourceClaimTemplateName', kind: 'ResourceClaimTemplate' },
    { path: `${CLAIM}.spec.storageClassName`, kind: 'StorageClass', namespace: 'none' },
    { path: `${CLAIM}.spec.volumeName`, kind: 'PersistentVolume', namespace: 'none' },
    { path: 'subdomain', kind: 'Service', isWeak: true },
  ],
  followedBy: {
    graph: `imagePullSecrets priorityClassName runtimeClassName serviceAccountName containers.image
      ${below('containers', 'env.valueFrom.configMapKeyRef env.valueFrom.secretKeyRef envFrom.configMapRef envFrom.secretRef')}
      ${below('volumes', 'configMap secret.secretName secret.items projected.sources.configMap projected.sources.secret persistentVolumeClaim')}
      volumes.csi.driver volumes.csi.nodePublishSecretRef`,
    scheduler: 'affinity nodeName nodeSelector tolerations topologySpreadConstraints',
    validation: 'containers.volumeMounts.name',
    pod: `${below('containers', 'command args env.value env.valueFrom.fileKeyRef.volumeName resources.claims.name')}
      ${below('containers', `volumeMounts.subPath volumeDevices.name ${below(PROBES, 'httpGet.port tcpSocket.port')}`)}
      ${below(below('containers', HOOKS), 'httpGet.port')} ${below(DOWNWARD_ITEMS, 'resourceFieldRef.containerName')}`,
  },
  unfollowed: {
    'It is in the image, or in what the pod writes.': `${below('containers', 'workingDir terminationMessagePath volumeMounts.subPathExpr')}
      ${below('containers', `${PROBES} ${HOOKS}`)} containers.env.valueFrom.fileKeyRef`,
    'It is on a node, or in a system outside the cluster.': `dnsConfig hostAliases
      ${below('securityContext containers.securityContext', 'appArmorProfile seccompProfile windowsOptions')}
      ${below('volumes', `${DRIVERS_WITH_SECRET} awsElasticBlockStore azureDisk azureFile csi fc flocker gcePersistentDisk gitRepo glusterfs`)}
      ${below('volumes', 'hostPath image nfs photonPersistentDisk portworxVolume quobyte vsphereVolume')}`,
    'It names a controller, which no manifest identifies.': `schedulerName schedulingGates readinessGates
      volumes.projected.sources.podCertificate`,
    'A label or an annotation that the pod lacks is an empty value.': below(DOWNWARD_ITEMS, 'fieldRef'),
    'It is usually created in the cluster, and not declared.': `volumes.projected.sources.clusterTrustBundle containers.resources.claims.request
      ${below(`${CLAIM}.spec`, 'dataSource dataSourceRef selector volumeAttributesClassName')}`,
  },
  plain: `hostname hostnameOverride os overhead resources securityContext resourceClaims.name ${below(DOWNWARD_ITEMS, 'resourceFieldRef')}
    ${below('containers', 'name env.name envFrom.prefix ports resizePolicy resources restartPolicy restartPolicyRules securityContext')}
    ${below('containers', 'volumeDevices.devicePath volumeMounts.mountPath volumeMounts.recursiveReadOnly targetContainerName')}
    ${below('volumes', 'name emptyDir downwardAPI.items.path projected.sources.downwardAPI.items.path projected.sources.serviceAccountToken')}
    ${CLAIM}.metadata ${CLAIM}.spec.resources`,
};

# The held-out trial of the advice. Each Deployment and StatefulSet is model-labelled, as rendered.
# Where a source does not state the answer, the label is inferred from it and from the rendered manifest.
#   scalable:  one more replica may stay for good, with no other change.
#   losesData: replacing a pod loses data that matters, not a cache.
# Each key is also the name of the release, the namespace and the dump.
# Charts were rendered for Kubernetes 1.34.3 without hooks, and without their subcharts, which are all off by default.
atlantis:
  repository: https://github.com/runatlantis/helm-charts
  commit: da94519b58bc50efa69b985f5b89999acefbbea4
  path: charts/atlantis
  values: {}
  workloads:
    atlantis:
      scalable:
        label: 'no'
        reason: Processes cannot share its embedded lock database.
        source: https://github.com/runatlantis/atlantis/issues/1571
      losesData:
        label: 'no'
        reason: Plans and locks are on a claim.
        source: https://github.com/runatlantis/helm-charts/blob/da94519b58bc50efa69b985f5b89999acefbbea4/charts/atlantis/templates/statefulset.yaml
blackbox-exporter:
  repository: https://github.com/prometheus-community/helm-charts
  commit: cf408a290aec489277a94450bb3511432477a53a
  path: charts/prometheus-blackbox-exporter
  values: {}
  workloads:
    blackbox-exporter-prometheus-blackbox-exporter:
      scalable:
        label: 'yes'
        reason: It probes on request, and no setting depends on the replica count.
        source: https://github.com/prometheus-community/helm-charts/blob/cf408a290aec489277a94450bb3511432477a53a/charts/prometheus-blackbox-exporter/templates/deployment.yaml
      losesData:
        label: 'no'
        reason: It has only a configuration file.
        source: https://github.com/prometheus-community/helm-charts/blob/cf408a290aec489277a94450bb3511432477a53a/charts/prometheus-blackbox-exporter/templates/deployment.yaml
chartmuseum:
  repository: https://github.com/chartmuseum/charts
  commit: f4d02977f2add3581d7d3e0949aa3c72ca14ec47
  path: src/chartmuseum
  values: {}
  workloads:
    chartmuseum:
      scalable:
        label: 'no'
        reason: Each pod would have its own local storage.
        source: https://github.com/chartmuseum/charts/blob/f4d02977f2add3581d7d3e0949aa3c72ca14ec47/src/chartmuseum/README.md
      losesData:
        label: 'yes'
        reason: The README warns that a new pod has no charts. The upload API is off by default, so they must have been copied in.
        source: https://github.com/chartmuseum/charts/blob/f4d02977f2add3581d7d3e0949aa3c72ca14ec47/src/chartmuseum/README.md
cloudnative-pg:
  repository: https://github.com/cloudnative-pg/charts
  commit: b21ad2dac7992215b8572007adb7448e3c8cc5db
  path: charts/cloudnative-pg
  values: {}
  workloads:
    cloudnative-pg:
      scalable:
        label: 'yes'
        reason: Leader election is on.
        source: https://github.com/cloudnative-pg/charts/blob/b21ad2dac7992215b8572007adb7448e3c8cc5db/charts/cloudnative-pg/templates/deployment.yaml
      losesData:
        label: 'no'
        reason: Its emptyDir is scratch space.
        source: https://github.com/cloudnative-pg/charts/blob/b21ad2dac7992215b8572007adb7448e3c8cc5db/charts/cloudnative-pg/templates/deployment.yaml
couchdb:
  repository: https://github.com/apache/couchdb-helm
  commit: 9fe8bfe08d9f7cd44c8291c1fd96cd55274946f0
  path: couchdb
  values:
    couchdbConfig.couchdb.uuid: decafbaddecafbaddecafbaddecafbad
  workloads:
    couchdb-couchdb:
      scalable:
        label: 'yes'
        reason: A new node joins through the seed list.
        source: https://github.com/apache/couchdb-helm/blob/9fe8bfe08d9f7cd44c8291c1fd96cd55274946f0/couchdb/templates/configmap.yaml
      losesData:
        label: unclear
        reason: Data is in an emptyDir. Two peers have copies, but a rollout may outrun replication.
        source: https://github.com/apache/couchdb-helm/blob/9fe8bfe08d9f7cd44c8291c1fd96cd55274946f0/couchdb/README.md
emojivoto:
  repository: https://github.com/BuoyantIO/emojivoto
  commit: e490d5789086e75933a474b22f9723fbfa0b29ba
  path: kustomize/deployment
  values: {}
  workloads:
    emoji:
      scalable:
        label: 'yes'
        reason: It serves a fixed list.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-emoji-svc/emoji/emoji.go
      losesData:
        label: 'no'
        reason: The list is built in.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-emoji-svc/emoji/emoji.go
    vote-bot:
      scalable:
        label: 'yes'
        reason: A second load generator only adds traffic.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-web/cmd/vote-bot/main.go
      losesData:
        label: 'no'
        reason: It only sends requests.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-web/cmd/vote-bot/main.go
    voting:
      scalable:
        label: 'no'
        reason: Each pod would count its own votes.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-voting-svc/voting/poll.go
      losesData:
        label: 'yes'
        reason: The votes are only in memory.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-voting-svc/voting/poll.go
    web:
      scalable:
        label: 'yes'
        reason: It only calls the two back ends.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-web/cmd/server.go
      losesData:
        label: 'no'
        reason: It stores nothing.
        source: https://github.com/BuoyantIO/emojivoto/blob/e490d5789086e75933a474b22f9723fbfa0b29ba/emojivoto-web/cmd/server.go
external-dns:
  repository: https://github.com/kubernetes-sigs/external-dns
  commit: 2bf1bf8af2b70f23579f9147c1f7e9394f7f83d5
  path: charts/external-dns
  values:
    policy: upsert-only
  workloads:
    external-dns:
      scalable:
        label: 'no'
        reason: It has no leader election, and the chart allows at most one replica.
        source: https://github.com/kubernetes-sigs/external-dns/blob/2bf1bf8af2b70f23579f9147c1f7e9394f7f83d5/charts/external-dns/README.md
      losesData:
        label: 'no'
        reason: Its state is in DNS records.
        source: https://github.com/kubernetes-sigs/external-dns/blob/2bf1bf8af2b70f23579f9147c1f7e9394f7f83d5/charts/external-dns/README.md
grafana:
  repository: https://github.com/grafana/helm-charts
  commit: a290af94511b79d00e099d01199e4d48eeb4e4bf
  path: charts/grafana
  values: {}
  workloads:
    grafana:
      scalable:
        label: 'no'
        reason: Each pod would have its own embedded database.
        source: https://github.com/grafana/helm-charts/blob/a290af94511b79d00e099d01199e4d48eeb4e4bf/charts/grafana/values.yaml
      losesData:
        label: 'yes'
        reason: Persistence is off, and the chart warns of the loss.
        source: https://github.com/grafana/helm-charts/blob/a290af94511b79d00e099d01199e4d48eeb4e4bf/charts/grafana/templates/NOTES.txt
harbor:
  repository: https://github.com/goharbor/harbor-helm
  commit: 70564d52f0ade16a481c6cd29efc8db863b487ce
  path: .
  values: {}
  workloads:
    harbor-core:
      scalable:
        label: 'yes'
        reason: The guide raises its replica count.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
      losesData:
        label: 'no'
        reason: Its state is in the database and Redis.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
    harbor-portal:
      scalable:
        label: 'yes'
        reason: The guide raises its replica count.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
      losesData:
        label: 'no'
        reason: It is stateless.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
    harbor-jobservice:
      scalable:
        label: 'no'
        reason: Replicas need shared storage, and the claim is ReadWriteOnce.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
      losesData:
        label: 'no'
        reason: Job logs are on a claim.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/values.yaml
    harbor-registry:
      scalable:
        label: 'no'
        reason: Replicas need shared storage, and the claim is ReadWriteOnce.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
      losesData:
        label: 'no'
        reason: Images are on a claim.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/values.yaml
    harbor-database:
      scalable:
        label: 'no'
        reason: The bundled database does not replicate.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
      losesData:
        label: 'no'
        reason: Its data is on a claim.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/values.yaml
    harbor-redis:
      scalable:
        label: 'no'
        reason: The bundled store does not replicate.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/docs/High%20Availability.md
      losesData:
        label: 'no'
        reason: Its data is on a claim.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/values.yaml
    harbor-trivy:
      scalable:
        label: 'yes'
        reason: The chart offers replicas, which share Redis and have a cache each.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/values.yaml
      losesData:
        label: 'no'
        reason: It has only a cache, on a claim.
        source: https://github.com/goharbor/harbor-helm/blob/70564d52f0ade16a481c6cd29efc8db863b487ce/values.yaml
influxdb2:
  repository: https://github.com/influxdata/helm-charts
  commit: 4595ef4a57f09cc4e5b3a35ac7b1a84063e8cf3f
  path: charts/influxdb2
  values: {}
  workloads:
    influxdb2:
      scalable:
        label: 'no'
        reason: The chart fixes one replica, with one claim.
        source: https://github.com/influxdata/helm-charts/blob/4595ef4a57f09cc4e5b3a35ac7b1a84063e8cf3f/charts/influxdb2/templates/statefulset.yaml
      losesData:
        label: 'no'
        reason: Its data is on a claim.
        source: https://github.com/influxdata/helm-charts/blob/4595ef4a57f09cc4e5b3a35ac7b1a84063e8cf3f/charts/influxdb2/README.md
jenkins:
  repository: https://github.com/jenkinsci/helm-charts
  commit: 22055414e808938d0fc0585c4920d57661acce90
  path: charts/jenkins
  values: {}
  workloads:
    jenkins:
      scalable:
        label: 'no'
        reason: The chart allows at most one controller.
        source: https://github.com/jenkinsci/helm-charts/blob/22055414e808938d0fc0585c4920d57661acce90/charts/jenkins/values.yaml
      losesData:
        label: 'no'
        reason: Its home is on a claim.
        source: https://github.com/jenkinsci/helm-charts/blob/22055414e808938d0fc0585c4920d57661acce90/charts/jenkins/values.yaml
keda:
  repository: https://github.com/kedacore/charts
  commit: 1444d00d90d7668cf7f53f270777d039371d90d0
  path: keda
  values: {}
  workloads:
    keda-operator:
      scalable:
        label: 'yes'
        reason: Further replicas stand by for the leader.
        source: https://github.com/kedacore/charts/blob/1444d00d90d7668cf7f53f270777d039371d90d0/keda/README.md
      losesData:
        label: 'no'
        reason: Its state is in the Kubernetes API.
        source: https://github.com/kedacore/charts/blob/1444d00d90d7668cf7f53f270777d039371d90d0/keda/README.md
    keda-operator-metrics-apiserver:
      scalable:
        label: 'yes'
        reason: Further replicas are documented for failover.
        source: https://github.com/kedacore/charts/blob/1444d00d90d7668cf7f53f270777d039371d90d0/keda/README.md
      losesData:
        label: 'no'
        reason: It relays metrics from the operator.
        source: https://github.com/kedacore/charts/blob/1444d00d90d7668cf7f53f270777d039371d90d0/keda/README.md
    keda-admission-webhooks:
      scalable:
        label: 'yes'
        reason: The chart offers replicas, which share a certificate.
        source: https://github.com/kedacore/charts/blob/1444d00d90d7668cf7f53f270777d039371d90d0/keda/README.md
      losesData:
        label: 'no'
        reason: It only validates requests.
        source: https://github.com/kedacore/charts/blob/1444d00d90d7668cf7f53f270777d039371d90d0/keda/README.md
keycloak:
  repository: https://github.com/keycloak/keycloak-quickstarts
  commit: c93be9993a3029bae551d2daced1e6c386c56e27
  path: kubernetes/keycloak.yaml
  values: {}
  workloads:
    keycloak:
      scalable:
        label: 'yes'
        reason: It already runs as a cluster of two.
        source: https://github.com/keycloak/keycloak-quickstarts/blob/c93be9993a3029bae551d2daced1e6c386c56e27/kubernetes/keycloak.yaml
      losesData:
        label: 'no'
        reason: Its state is in PostgreSQL.
        source: https://github.com/keycloak/keycloak-quickstarts/blob/c93be9993a3029bae551d2daced1e6c386c56e27/kubernetes/keycloak.yaml
    postgres:
      scalable:
        label: 'no'
        reason: A second pod would be a separate database.
        source: https://github.com/keycloak/keycloak-quickstarts/blob/c93be9993a3029bae551d2daced1e6c386c56e27/kubernetes/keycloak.yaml
      losesData:
        label: 'yes'
        reason: The manifest warns that the data ends with the pod.
        source: https://github.com/keycloak/keycloak-quickstarts/blob/c93be9993a3029bae551d2daced1e6c386c56e27/kubernetes/keycloak.yaml
kueue:
  repository: https://github.com/kubernetes-sigs/kueue
  commit: ff69552e79ad21652c36caa97038382e55625cf7
  path: charts/kueue
  values: {}
  workloads:
    kueue-controller-manager:
      scalable:
        label: 'yes'
        reason: Leader election is on in its configuration file.
        source: https://github.com/kubernetes-sigs/kueue/blob/ff69552e79ad21652c36caa97038382e55625cf7/charts/kueue/values.yaml
      losesData:
        label: 'no'
        reason: Its state is in the Kubernetes API.
        source: https://github.com/kubernetes-sigs/kueue/blob/ff69552e79ad21652c36caa97038382e55625cf7/charts/kueue/values.yaml
meilisearch:
  repository: https://github.com/meilisearch/meilisearch-kubernetes
  commit: f806872c91094237dd2dda49d5e55520c85ba814
  path: charts/meilisearch
  values: {}
  workloads:
    meilisearch:
      scalable:
        label: 'no'
        reason: No replication is configured, so each pod would have its own indexes.
        source: https://github.com/meilisearch/meilisearch-kubernetes/blob/f806872c91094237dd2dda49d5e55520c85ba814/charts/meilisearch/templates/statefulset.yaml
      losesData:
        label: 'yes'
        reason: Persistence is off, so documents and settings are in an emptyDir.
        source: https://github.com/meilisearch/meilisearch-kubernetes/blob/f806872c91094237dd2dda49d5e55520c85ba814/charts/meilisearch/README.md
metabase:
  repository: https://github.com/pmint93/helm-charts
  commit: 06604516a06cfc1a6650562e52dbc2e225edd164
  path: charts/metabase
  values: {}
  workloads:
    metabase:
      scalable:
        label: 'no'
        reason: Each pod would have its own H2 database.
        source: https://github.com/pmint93/helm-charts/blob/06604516a06cfc1a6650562e52dbc2e225edd164/charts/metabase/values.yaml
      losesData:
        label: 'yes'
        reason: The H2 file needs a volume, and has none.
        source: https://github.com/pmint93/helm-charts/blob/06604516a06cfc1a6650562e52dbc2e225edd164/charts/metabase/values.yaml
nats:
  repository: https://github.com/nats-io/k8s
  commit: 957650fba03e2e6ad8b5d54d66358f67a431157b
  path: helm/charts/nats
  values: {}
  workloads:
    nats:
      scalable:
        label: 'no'
        reason: Clustering is off, so publishers and subscribers would be split.
        source: https://github.com/nats-io/k8s/blob/957650fba03e2e6ad8b5d54d66358f67a431157b/helm/charts/nats/values.yaml
      losesData:
        label: 'no'
        reason: JetStream is off, so no message is stored.
        source: https://github.com/nats-io/k8s/blob/957650fba03e2e6ad8b5d54d66358f67a431157b/helm/charts/nats/values.yaml
    nats-box:
      scalable:
        label: 'yes'
        reason: It is an idle shell with client tools.
        source: https://github.com/nats-io/k8s/blob/957650fba03e2e6ad8b5d54d66358f67a431157b/helm/charts/nats/values.yaml
      losesData:
        label: 'no'
        reason: It stores nothing.
        source: https://github.com/nats-io/k8s/blob/957650fba03e2e6ad8b5d54d66358f67a431157b/helm/charts/nats/values.yaml
nextcloud:
  repository: https://github.com/nextcloud/helm
  commit: c968d8be417b6740b006dae33c71e63c95c4f438
  path: charts/nextcloud
  values: {}
  workloads:
    nextcloud:
      scalable:
        label: 'no'
        reason: Each pod would have its own SQLite database and files.
        source: https://github.com/nextcloud/helm/blob/c968d8be417b6740b006dae33c71e63c95c4f438/charts/nextcloud/README.md
      losesData:
        label: 'yes'
        reason: Persistence is off.
        source: https://github.com/nextcloud/helm/blob/c968d8be417b6740b006dae33c71e63c95c4f438/charts/nextcloud/README.md
oauth2-proxy:
  repository: https://github.com/oauth2-proxy/manifests
  commit: fe328b0b3fca2ebce87590db52b6cad7f75a5997
  path: helm/oauth2-proxy
  values: {}
  workloads:
    oauth2-proxy:
      scalable:
        label: 'yes'
        reason: Sessions are in cookies, which any replica can read.
        source: https://github.com/oauth2-proxy/manifests/blob/fe328b0b3fca2ebce87590db52b6cad7f75a5997/helm/oauth2-proxy/values.yaml
      losesData:
        label: 'no'
        reason: Sessions are in cookies.
        source: https://github.com/oauth2-proxy/manifests/blob/fe328b0b3fca2ebce87590db52b6cad7f75a5997/helm/oauth2-proxy/values.yaml
opensearch:
  repository: https://github.com/opensearch-project/helm-charts
  commit: 3c0157e74ff21122108c2fbc12f59e2d435795ac
  path: charts/opensearch
  values: {}
  workloads:
    opensearch-cluster-master:
      scalable:
        label: 'yes'
        reason: A new node finds the cluster through the headless Service.
        source: https://github.com/opensearch-project/helm-charts/blob/3c0157e74ff21122108c2fbc12f59e2d435795ac/charts/opensearch/templates/statefulset.yaml
      losesData:
        label: 'no'
        reason: Each node has a claim.
        source: https://github.com/opensearch-project/helm-charts/blob/3c0157e74ff21122108c2fbc12f59e2d435795ac/charts/opensearch/templates/statefulset.yaml
postgres-operator:
  repository: https://github.com/zalando/postgres-operator
  commit: a7aaad0a0b9517bb46077f2925eb80ae8ebe1a0c
  path: charts/postgres-operator
  values: {}
  workloads:
    postgres-operator:
      scalable:
        label: 'no'
        reason: Several operators need separate namespaces or controller IDs.
        source: https://github.com/zalando/postgres-operator/blob/a7aaad0a0b9517bb46077f2925eb80ae8ebe1a0c/docs/administrator.md
      losesData:
        label: 'no'
        reason: Its state is in the Kubernetes API.
        source: https://github.com/zalando/postgres-operator/blob/a7aaad0a0b9517bb46077f2925eb80ae8ebe1a0c/charts/postgres-operator/templates/deployment.yaml
prometheus-pushgateway:
  repository: https://github.com/prometheus-community/helm-charts
  commit: cf408a290aec489277a94450bb3511432477a53a
  path: charts/prometheus-pushgateway
  values: {}
  workloads:
    prometheus-pushgateway:
      scalable:
        label: 'no'
        reason: Pushes would be split between the memories of two pods.
        source: https://github.com/prometheus/pushgateway/blob/0898b43838505cfe2561e27ca647167c9bc2d185/README.md
      losesData:
        label: unclear
        reason: Pushed metrics are gone until the next push, but the project calls them a cache.
        source: https://github.com/prometheus/pushgateway/blob/0898b43838505cfe2561e27ca647167c9bc2d185/README.md
qdrant:
  repository: https://github.com/qdrant/qdrant-helm
  commit: fd6321f1ff0a9538a7fffc6829f012a017ce1e86
  path: charts/qdrant
  values: {}
  workloads:
    qdrant:
      scalable:
        label: 'yes'
        reason: Cluster mode is on, and a new pod joins the first. Existing shards are not copied to it.
        source: https://github.com/qdrant/qdrant-helm/blob/fd6321f1ff0a9538a7fffc6829f012a017ce1e86/charts/qdrant/templates/configmap.yaml
      losesData:
        label: 'no'
        reason: Collections are on a claim. The emptyDir has only snapshots of them.
        source: https://github.com/qdrant/qdrant-helm/blob/fd6321f1ff0a9538a7fffc6829f012a017ce1e86/charts/qdrant/templates/statefulset.yaml
reloader:
  repository: https://github.com/stakater/Reloader
  commit: 655a2b3814baadb69d3d1e105242d6cc8875d7cb
  path: deployments/kubernetes/chart/reloader
  values: {}
  workloads:
    reloader-reloader:
      scalable:
        label: 'no'
        reason: Several replicas need enableHA, which is off.
        source: https://github.com/stakater/Reloader/blob/655a2b3814baadb69d3d1e105242d6cc8875d7cb/deployments/kubernetes/chart/reloader/README.md
      losesData:
        label: 'no'
        reason: Its state is in the Kubernetes API.
        source: https://github.com/stakater/Reloader/blob/655a2b3814baadb69d3d1e105242d6cc8875d7cb/deployments/kubernetes/chart/reloader/README.md
robot-shop:
  repository: https://github.com/instana/robot-shop
  commit: 55292e2199f2fb00a165b1f7d3045fe7f8922038
  path: K8s/helm
  values: {}
  workloads:
    cart:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: Carts are in Redis.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/cart/server.js
    catalogue:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: Products are in MongoDB.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/catalogue/server.js
    dispatch:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: It only consumes a queue.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/dispatch/main.go
    payment:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: It publishes orders to a queue.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/payment/payment.py
    ratings:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: Ratings are in MySQL.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/ratings/html/src/Service/RatingsService.php
    shipping:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: Its data is in MySQL.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/shipping/src/main/java/com/instana/robotshop/shipping/JpaConfig.java
    user:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: Users are in MongoDB.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/user/server.js
    web:
      scalable:
        label: 'yes'
        reason: The project autoscales it to two replicas.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/autoscale.sh
      losesData:
        label: 'no'
        reason: It serves files and proxies requests.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/web/default.conf.template
    mongodb:
      scalable:
        label: 'no'
        reason: A second pod would be a separate database.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/helm/templates/mongodb-deployment.yaml
      losesData:
        label: 'yes'
        reason: It stores users and orders without a volume.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/user/server.js
    mysql:
      scalable:
        label: 'no'
        reason: A second pod would be a separate database.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/helm/templates/mysql-deployment.yaml
      losesData:
        label: 'yes'
        reason: It stores ratings without a volume.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/mysql/scripts/20-ratings.sql
    rabbitmq:
      scalable:
        label: 'no'
        reason: A second pod would be a separate broker.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/helm/templates/rabbitmq-deployment.yaml
      losesData:
        label: 'yes'
        reason: It has the durable queue of orders, and no volume.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/dispatch/main.go
    redis:
      scalable:
        label: 'no'
        reason: A second pod would be a separate store.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/helm/templates/redis-statefulset.yaml
      losesData:
        label: 'yes'
        reason: It has the only copy of the carts. Its claim is mounted at /mnt/redis, where Redis is not configured to write.
        source: https://github.com/instana/robot-shop/blob/55292e2199f2fb00a165b1f7d3045fe7f8922038/K8s/helm/templates/redis-statefulset.yaml
sealed-secrets:
  repository: https://github.com/bitnami-labs/sealed-secrets
  commit: 86671a8851be1e6c2dfef4e12e2d7c19ed24ac94
  path: helm/sealed-secrets
  values: {}
  workloads:
    sealed-secrets:
      scalable:
        label: 'no'
        reason: The project supports only one replica.
        source: https://github.com/bitnami/sealed-secrets/issues/1646
      losesData:
        label: 'no'
        reason: Its keys are in Secrets.
        source: https://github.com/bitnami-labs/sealed-secrets/blob/86671a8851be1e6c2dfef4e12e2d7c19ed24ac94/helm/sealed-secrets/templates/deployment.yaml
traefik:
  repository: https://github.com/traefik/traefik-helm-chart
  commit: a8a66d0098703627b2cf352c66b1725c196a734a
  path: traefik
  values: {}
  workloads:
    traefik:
      scalable:
        label: 'yes'
        reason: The chart refuses replicas only with ACME, which is off.
        source: https://github.com/traefik/traefik-helm-chart/blob/a8a66d0098703627b2cf352c66b1725c196a734a/traefik/templates/deployment.yaml
      losesData:
        label: 'no'
        reason: Without ACME, it stores no certificates in its data volume.
        source: https://github.com/traefik/traefik-helm-chart/blob/a8a66d0098703627b2cf352c66b1725c196a734a/traefik/values.yaml
vault:
  repository: https://github.com/hashicorp/vault-helm
  commit: aa1c92e4adddbce9660e536dfe5222a88eda6d52
  path: .
  values: {}
  workloads:
    vault:
      scalable:
        label: 'no'
        reason: Standalone mode is limited to one replica.
        source: https://github.com/hashicorp/vault-helm/blob/aa1c92e4adddbce9660e536dfe5222a88eda6d52/values.yaml
      losesData:
        label: 'no'
        reason: The file backend is on a claim.
        source: https://github.com/hashicorp/vault-helm/blob/aa1c92e4adddbce9660e536dfe5222a88eda6d52/values.yaml
    vault-agent-injector:
      scalable:
        label: 'no'
        reason: Leader election is rendered only for several replicas. Without it, each pod issues its own webhook certificate.
        source: https://github.com/hashicorp/vault-helm/blob/aa1c92e4adddbce9660e536dfe5222a88eda6d52/templates/injector-deployment.yaml
      losesData:
        label: 'no'
        reason: It generates its certificate again.
        source: https://github.com/hashicorp/vault-helm/blob/aa1c92e4adddbce9660e536dfe5222a88eda6d52/templates/injector-deployment.yaml
vernemq:
  repository: https://github.com/vernemq/docker-vernemq
  commit: 84855d5c814775e9e9cd73c8f0195251737bdac6
  path: helm/vernemq
  values: {}
  workloads:
    vernemq:
      scalable:
        label: 'yes'
        reason: Discovery is on, so a new pod joins the cluster.
        source: https://github.com/vernemq/docker-vernemq/blob/84855d5c814775e9e9cd73c8f0195251737bdac6/helm/vernemq/README.md
      losesData:
        label: 'yes'
        reason: Persistence is off, and the only node has no peer to take its offline queues.
        source: https://github.com/vernemq/docker-vernemq/blob/84855d5c814775e9e9cd73c8f0195251737bdac6/helm/vernemq/values.yaml
voting-app:
  repository: https://github.com/dockersamples/example-voting-app
  commit: 63e9150ca17af4ed05880d4245e486481f73fcb4
  path: k8s-specifications
  values: {}
  workloads:
    db:
      scalable:
        label: 'no'
        reason: A second pod would be a separate database.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/k8s-specifications/db-deployment.yaml
      losesData:
        label: 'yes'
        reason: The votes are in an emptyDir.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/k8s-specifications/db-deployment.yaml
    redis:
      scalable:
        label: 'no'
        reason: A second pod would be a separate queue that the worker may never read.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/k8s-specifications/redis-deployment.yaml
      losesData:
        label: 'yes'
        reason: It has the only copy of accepted votes until the worker takes them, in an emptyDir.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/worker/Program.cs
    result:
      scalable:
        label: unclear
        reason: It only reads, but the polling transport of Socket.IO may need sticky sessions.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/result/server.js
      losesData:
        label: 'no'
        reason: It reads the votes from PostgreSQL.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/result/server.js
    vote:
      scalable:
        label: 'yes'
        reason: The project runs two replicas on Swarm.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/docker-stack.yml
      losesData:
        label: 'no'
        reason: It pushes each vote to Redis.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/vote/app.py
    worker:
      scalable:
        label: 'yes'
        reason: The project runs two replicas on Swarm.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/docker-stack.yml
      losesData:
        label: 'no'
        reason: It moves votes from Redis to PostgreSQL.
        source: https://github.com/dockersamples/example-voting-app/blob/63e9150ca17af4ed05880d4245e486481f73fcb4/worker/Program.cs

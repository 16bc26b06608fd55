using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.EventClusters;
using static GitOpsKafka.Tests.Integration.Charts.RenderedObjects;

namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>Renders the chart with each of its options.</summary>
public sealed class ChartRenderingTests : IDisposable
{
    private readonly HelmChart _chart = new();

    [SkippableFact]
    public async Task Defaults_keep_the_CRDs_and_track_no_repository()
    {
        var chart = await _chart.RenderAsync("{}");

        var crds = chart.OfKind("CustomResourceDefinition");
        Assert.Equal(CrdFiles.Kinds.Count, crds.Count);
        Assert.All(crds, crd => AssertIs("keep", crd["metadata"]!["annotations"]!["helm.sh/resource-policy"]));
        AssertIs("'true'", chart.Settings["Reconciler__GitSourcesOnly"]);
        Assert.Null(chart.Variable("worker", "Setup__SourceConfigMap"));
        Assert.Equal("true", chart.Variable("worker", "Setup__LabelNamespace"));
        Assert.Equal("0.0.0.0:10250", chart.Variable("webhook", "Webhook__Listen"));
        AssertIs("Parallel", chart.Get("StatefulSet", "gitopskafka-reconciler")["spec"]!["podManagementPolicy"]);
        AssertIs(
            "[/app/gitopskafka.dll, remove-finalizers, --all-namespaces, --keep-protected]",
            chart.Container("uninstall")["args"]
        );
        AssertIs("[/app/gitopskafka.dll, check-upgrade, --all-namespaces]", chart.Container("upgrade-check")["args"]);
        var check = chart.Get("Job", "gitopskafka-upgrade-check");
        AssertIs("pre-upgrade", check["metadata"]!["annotations"]!["helm.sh/hook"]);
        Assert.Equal(
            ["gitopskafka-reconciler", "gitopskafka-webhook", "gitopskafka-worker"],
            chart.OfKind("PodDisruptionBudget").Select(NameOf).Order(StringComparer.Ordinal)
        );
        Assert.Empty(chart.OfKind("PodMonitor"));
    }

    [SkippableFact]
    public async Task Small_profile_has_one_replica_of_everything_and_lets_a_node_drain()
    {
        var values = Path.Combine(Checkout.Root, "manifests", "chart", "values-small.yaml");

        var chart = await _chart.RenderAsync(await File.ReadAllTextAsync(values), "--set=events.bootstrapServers=");

        var workloads = chart.OfKind("StatefulSet").Concat(chart.OfKind("Deployment"));
        Assert.Equal(["1", "1", "1"], workloads.Select(workload => workload["spec"]!["replicas"]!.ToString()));
        AssertIs("'1'", chart.Settings["EventCluster__Replicas"]);
        Assert.Empty(chart.OfKind("PodDisruptionBudget"));
    }

    [SkippableFact]
    public async Task Tracing_is_configured_for_the_reconciler_and_the_worker()
    {
        var chart = await _chart.RenderAsync(
            "tracing: {endpoint: 'http://collector:4317', protocol: grpc, headersSecretName: otlp, samplingRatio: 0.25}"
        );

        foreach (var component in new[] { "reconciler", "worker" })
        {
            Assert.Equal("http://collector:4317", chart.Variable(component, "OTEL_EXPORTER_OTLP_ENDPOINT"));
            Assert.Equal("grpc", chart.Variable(component, "OTEL_EXPORTER_OTLP_PROTOCOL"));
            Assert.Equal("0.25", chart.Variable(component, "OTEL_TRACES_SAMPLER_ARG"));
            AssertIs(
                "{secretKeyRef: {name: otlp, key: headers, optional: true}}",
                Named(chart.Container(component)["env"], "OTEL_EXPORTER_OTLP_HEADERS")!["valueFrom"]
            );
        }

        Assert.Null(chart.Variable("webhook", "OTEL_EXPORTER_OTLP_ENDPOINT"));
    }

    [SkippableFact]
    public async Task Event_cluster_gets_its_values_and_the_placement_of_the_other_pods()
    {
        const string Values = """
            nodeSelector: {pool: system}
            priorityClassName: high
            arbitraryUserId: true
            events:
              bootstrapServers: ""
              cluster: {replicas: 1, storage: {size: 2Gi, className: fast}, template: {priorityClassName: higher}}
            """;

        var chart = await _chart.RenderAsync(Values);

        Assert.Null(chart.Settings["Bus__BootstrapServers"]);
        AssertIs("'1'", chart.Settings["EventCluster__Replicas"]);
        AssertIs("2Gi", chart.Settings["EventCluster__StorageSize"]);
        AssertIs("fast", chart.Settings["EventCluster__StorageClass"]);
        AssertIs(
            "{arbitraryUserId: true, nodeSelector: {pool: system}, priorityClassName: higher}",
            JsonNode.Parse(chart.Settings["EventCluster__Template"]!.ToString())
        );
    }

    [SkippableFact]
    public async Task Namespace_scoped_release_can_reach_its_event_cluster()
    {
        var chart = await _chart.RenderAsync("{namespaceScoped: true, events: {bootstrapServers: ''}}");

        Assert.Empty(chart.OfKind("ClusterRole"));
        AssertIs("operators", chart.Get("Role", "gitopskafka-event-requests")["metadata"]!["namespace"]);
        AssertIs(
            "[{protocol: TCP, port: 9090}, {protocol: TCP, port: 9091}]",
            chart.Get("NetworkPolicy", "gitopskafka-event-cluster")["spec"]!["ingress"]![0]!["ports"]
        );
    }

    [SkippableFact]
    public async Task Source_is_described_in_a_ConfigMap_that_restarts_no_pod()
    {
        const string Values = """
            source:
              url: git@git.example.com:team/platform.git
              name: main
              branch: "1.10"
              tag: production
              semver: ">=1.2 <2"
              commit: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
              path: 'env/"prod" {{ x }}'
              credentialsSecret: git
              defaultNamespace: streaming
              interval: 30s
              extraSpec: {prune: false, maximumDeletes: 100000}
            """;

        var chart = await RenderAsync(Values);
        var otherUrl = await RenderAsync(Values, "--set=source.url=https://git.example.com/other.git");

        var data = chart.Get("ConfigMap", chart.Variable("worker", "Setup__SourceConfigMap")!)["data"]!;
        AssertIs("main", data["name"]);
        AssertIs(
            """
            {url: "git@git.example.com:team/platform.git", branch: "1.10", path: 'env/"prod" {{ x }}', interval: 30s,
            tag: production, semver: ">=1.2 <2", commit: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa,
            credentials: {name: git}, defaultNamespace: streaming, prune: false, maximumDeletes: 100000}
            """,
            JsonNode.Parse(data["spec"]!.ToString())
        );
        Assert.Equal(PodTemplates(chart), PodTemplates(otherUrl));
    }

    [SkippableFact]
    public async Task Settings_are_strings_and_restart_the_pods()
    {
        const string Values = """
            events: {topic: audit, kafka: {security.protocol: SSL, linger.ms: 5}, secretName: events}
            settings: {Git__MaxFetchBytes: 2147483648, Reconciler__Prune: false, Bus__Topic: overridden}
            """;

        var chart = await RenderAsync(Values);
        var changed = await RenderAsync(Values, "--set=settings.Reconciler__Prune=true");

        AssertIs(
            """
            {Bus__BootstrapServers: "kafka.example.com:9092", Bus__Topic: overridden, Bus__Kafka__linger.ms: "5",
            Bus__Kafka__security.protocol: SSL, Git__MaxFetchBytes: "2147483648", Reconciler__Prune: "false",
            Hooks__SecretFile: /etc/gitopskafka/hooks/secret, Reconciler__GitSourcesOnly: "true",
            LeaderElection__Enabled: "true"}
            """,
            chart.Settings
        );
        AssertIs("events", Named(chart.Pod("worker")["volumes"], "bus")!["secret"]!["secretName"]);
        Assert.Equal(3, PodTemplates(chart).Except(PodTemplates(changed), StringComparer.Ordinal).Count());
    }

    [SkippableFact]
    public async Task Shared_options_apply_to_every_pod()
    {
        var chart = await RenderAsync(
            """
            image: {registry: "mirror.example.com:5000/", repository: a/b, tag: "1.0", pullPolicy: Always,
              pullSecrets: [{name: mirror}]}
            commonLabels: {team: kafka}
            nodeSelector: {pool: system}
            tolerations: [{operator: Exists}]
            priorityClassName: high
            podSecurityContext: {runAsUser: 1000700000}
            containerSecurityContext: {runAsNonRoot: true}
            """
        );

        Assert.Equal(5, chart.Pods.Count);
        foreach (var pod in chart.Pods)
        {
            AssertIs("'mirror.example.com:5000/a/b:1.0'", pod["containers"]![0]!["image"]);
            AssertIs("Always", pod["containers"]![0]!["imagePullPolicy"]);
            AssertIs("true", pod["containers"]![0]!["securityContext"]!["runAsNonRoot"]);
            AssertIs("[{name: mirror}]", pod["imagePullSecrets"]);
            AssertIs("{pool: system}", pod["nodeSelector"]);
            AssertIs("[{operator: Exists}]", pod["tolerations"]);
            AssertIs("high", pod["priorityClassName"]);
            Assert.Equal("1000700000", pod["securityContext"]!["runAsUser"]!.ToJsonString());
            AssertIs("kafka", pod.Parent!["metadata"]!["labels"]!["team"]);
        }

        Assert.All(chart.All, item => AssertIs("kafka", item["metadata"]!["labels"]!["team"]));
    }

    [SkippableTheory]
    [InlineData("reconciler")]
    [InlineData("worker")]
    [InlineData("webhook")]
    public async Task Options_of_a_component_apply_only_to_its_pods(string component)
    {
        var chart = await RenderAsync(
            $$"""
            nodeSelector: {pool: system}
            {{component}}:
              resources: {limits: {memory: 1Gi} }
              nodeSelector: {disk: ssd}
              tolerations: [{key: a}]
              affinity: {nodeAffinity: {} }
              topologySpreadConstraints: [{maxSkew: 1}]
              podLabels: {a: b}
              podAnnotations: {c: d}
              serviceAccountAnnotations: {e: f}
              extraEnv: [{name: TZ, value: UTC}]
              extraVolumes: [{name: extra, emptyDir: {} }]
              extraVolumeMounts: [{name: extra, mountPath: /extra}]
            """
        );

        var pod = chart.Pod(component);
        AssertIs("1Gi", chart.Container(component)["resources"]!["limits"]!["memory"]);
        AssertIs("{disk: ssd}", pod["nodeSelector"]);
        AssertIs("[{key: a}]", pod["tolerations"]);
        AssertIs("{nodeAffinity: {}}", pod["affinity"]);
        AssertIs("[{maxSkew: 1}]", pod["topologySpreadConstraints"]);
        AssertIs("b", pod.Parent!["metadata"]!["labels"]!["a"]);
        AssertIs("d", pod.Parent!["metadata"]!["annotations"]!["c"]);
        AssertIs("{e: f}", chart.Get("ServiceAccount", $"gitopskafka-{component}")["metadata"]!["annotations"]);
        Assert.Equal("UTC", chart.Variable(component, "TZ"));
        Assert.NotNull(Named(pod["volumes"], "extra"));
        Assert.NotNull(Named(chart.Container(component)["volumeMounts"], "extra"));
        Assert.All(chart.Pods.Where(other => other != pod), other => AssertIs("{pool: system}", other["nodeSelector"]));
    }

    [SkippableFact]
    public async Task Digest_proxy_storage_and_hook_Secret_are_applied()
    {
        var digest = "sha256:" + new string('a', 64);

        var chart = await RenderAsync(
            $$"""
            image: {tag: ignored, digest: "{{digest}}"}
            proxy: {https: "http://proxy:3128", http: "http://proxy:80", noProxy: [.example.com, 10.0.0.0/8]}
            reconciler: {hookSecretName: hooks, storage: {size: 5Gi, className: fast} }
            """
        );

        Assert.Equal($"gitopskafka@{digest}", chart.Container("worker")["image"]!.ToString());
        Assert.Equal("http://proxy:3128", chart.Variable("reconciler", "HTTPS_PROXY"));
        Assert.Equal("http://proxy:80", chart.Variable("reconciler", "HTTP_PROXY"));
        Assert.Equal(".example.com,10.0.0.0/8", chart.Variable("reconciler", "NO_PROXY"));
        AssertIs("hooks", Named(chart.Pod("reconciler")["volumes"], "hooks")!["secret"]!["secretName"]);
        AssertIs(
            "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, storageClassName: fast}",
            chart.Get("StatefulSet", "gitopskafka-reconciler")["spec"]!["volumeClaimTemplates"]![0]!["spec"]
        );
    }

    [SkippableTheory]
    [InlineData("auto", "security.openshift.io/v1", false)]
    [InlineData("true", "example.com/v1", false)]
    [InlineData("false", "security.openshift.io/v1", true)]
    public async Task User_IDs_are_omitted_on_OpenShift(string mode, string apiVersion, bool hasIds)
    {
        var chart = await RenderAsync($"arbitraryUserId: {mode}", $"--api-versions={apiVersion}");

        var ids = hasIds ? "runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, " : "";
        var expected = "{" + ids + "runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}";
        Assert.All(chart.Pods, pod => AssertIs(expected, pod["securityContext"]));
    }

    [SkippableFact]
    public async Task Webhook_on_the_host_network_uses_its_own_ports_and_reaches_the_event_cluster()
    {
        var chart = await RenderAsync(
            """
            events: {bootstrapServers: ""}
            webhook: {hostNetwork: true, port: 9443, healthPort: 9444}
            networkPolicy: {enabled: true, metricsFrom: [{podSelector: {}}]}
            """
        );

        AssertIs("true", chart.Pod("webhook")["hostNetwork"]);
        AssertIs("ClusterFirstWithHostNet", chart.Pod("webhook")["dnsPolicy"]);
        Assert.Equal("9444", chart.Variable("webhook", "Webhook__HealthPort"));
        AssertIs("9444", Named(chart.Container("webhook")["ports"], "health")!["containerPort"]);
        var policy = chart.Get("NetworkPolicy", "gitopskafka-webhook")["spec"]!;
        AssertIs("9444", policy["ingress"]![0]!["ports"]![0]!["port"]);
        var strategy = chart.Get("Deployment", "gitopskafka-webhook")["spec"]!["strategy"]!;
        AssertIs("1", strategy["rollingUpdate"]!["maxUnavailable"]);
        AssertIs(
            $"[{{ports: [{{protocol: TCP, port: {EventCluster.ListenerPort}}}]}}]",
            chart.Get("NetworkPolicy", "gitopskafka-event-cluster-webhook")["spec"]!["ingress"]
        );
    }

    [SkippableTheory]
    [InlineData("1.34.0-gke.100")]
    [InlineData("1.36.0")]
    public async Task Replicated_components_get_a_disruption_budget(string version)
    {
        var chart = await RenderAsync(
            "{reconciler: {replicas: 1}, worker: {replicas: 3}, podDisruptionBudget: {maxUnavailable: 50%}}",
            $"--kube-version={version}"
        );

        var budgets = chart.OfKind("PodDisruptionBudget");
        Assert.Equal(["gitopskafka-webhook", "gitopskafka-worker"], budgets.Select(NameOf).Order());
        Assert.All(budgets, budget => AssertIs("policy/v1", budget["apiVersion"]));
        Assert.All(budgets, budget => AssertIs("50%", budget["spec"]!["maxUnavailable"]));
        Assert.NotNull(chart.Pod("worker")["affinity"]!["podAntiAffinity"]);
    }

    [SkippableFact]
    public async Task Single_reconciler_can_run_without_access_to_leases()
    {
        var chart = await RenderAsync("{reconciler: {replicas: 1}, settings: {LeaderElection__Enabled: false}}");

        Assert.All(chart.All, item => Assert.DoesNotMatch("coordination.k8s.io", item.ToJsonString()));
    }

    [SkippableFact]
    public async Task Watched_namespaces_limit_the_roles_and_the_webhook()
    {
        var chart = await RenderAsync("watchNamespaces: [streaming, '2027']");

        AssertIs("'2027,operators,streaming'", chart.Settings["Kubernetes__Namespace"]);
        var workerRoles = chart.OfKind("Role").Where(role => NameOf(role) == "gitopskafka-worker");
        Assert.Equal(
            ["2027", "operators", "streaming"],
            workerRoles.Select(role => role["metadata"]!["namespace"]!.GetValue<string>())
        );
        var clusterWide = chart
            .OfKind("ClusterRoleBinding")
            .SelectMany(binding =>
                chart.Get("ClusterRole", binding["roleRef"]!["name"]!.ToString())["rules"]!.AsArray()
            )
            .SelectMany(rule => rule!["resources"]!.AsArray().GetValues<string>());
        Assert.Equal(
            [
                "mutatingwebhookconfigurations",
                "namespaces",
                "nodes",
                "persistentvolumes",
                "storageclasses",
                "validatingwebhookconfigurations",
            ],
            clusterWide.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)
        );
        var labeling = Assert.Single(
            chart.Get("ClusterRole", "gitopskafka-webhook-operators")["rules"]!.AsArray(),
            rule => rule!["resources"]![0]!.ToString() == "namespaces"
        );
        AssertIs("['2027', operators, streaming]", labeling!["resourceNames"]);
        Assert.Equal("gitopskafka-operators", chart.Variable("webhook", "Webhook__ConfigurationName"));
        var webhook = chart.Get("ValidatingWebhookConfiguration", "gitopskafka-operators")["webhooks"]![0]!;
        AssertIs("['2027', operators, streaming]", webhook["namespaceSelector"]!["matchExpressions"]![0]!["values"]);
        const string Policy = "kafkatopics-delete.gitopskafka.io-operators";
        var binding = chart.Get("ValidatingAdmissionPolicyBinding", Policy)["spec"]!;
        Assert.Equal(NameOf(chart.Get("ValidatingAdmissionPolicy", Policy)), binding["policyName"]!.ToString());
        Assert.True(JsonNode.DeepEquals(webhook["namespaceSelector"], binding["matchResources"]!["namespaceSelector"]));
        AssertIs("'--namespace=2027,operators,streaming'", chart.Container("uninstall")["args"]![2]);
    }

    [SkippableFact]
    public async Task Namespace_scoped_release_has_only_namespaced_objects()
    {
        var chart = await _chart.RenderAsync("namespaceScoped: true");

        Assert.All(chart.All, item => AssertIs("operators", item["metadata"]!["namespace"]));
        AssertIs("operators", chart.Settings["Kubernetes__Namespace"]);
        Assert.Empty(chart.OfKind("Deployment"));
        Assert.Null(chart.Variable("worker", "Setup__LabelNamespace"));
    }

    [SkippableFact]
    public async Task Optional_parts_can_be_disabled()
    {
        var chart = await RenderAsync(
            "{webhook: {enabled: false}, labelNamespace: false, checkBeforeUpgrade: false, removeFinalizersOnUninstall: false}"
        );

        Assert.Empty(chart.OfKind("CustomResourceDefinition"));
        Assert.Equal(2, chart.Pods.Count);
        Assert.All(chart.All, item => Assert.DoesNotMatch("webhook|uninstall|upgrade|namespaces", item.ToJsonString()));
    }

    [SkippableFact]
    public async Task Cert_manager_issues_the_certificate_from_a_generated_CA()
    {
        var chart = await RenderAsync("webhook: {certManager: {enabled: true}}");

        var certificate = chart.Get("Certificate", "gitopskafka-webhook")["spec"]!;
        var issuer = chart.Get("Issuer", certificate["issuerRef"]!["name"]!.ToString())["spec"]!;
        var ca = chart.Get("Certificate", "gitopskafka-webhook-issuer")["spec"]!;
        AssertIs("[gitopskafka-webhook.operators.svc]", certificate["dnsNames"]);
        AssertIs(ca["secretName"]!.ToString(), issuer["ca"]!["secretName"]);
        AssertIs("{selfSigned: {}}", chart.Get("Issuer", ca["issuerRef"]!["name"]!.ToString())["spec"]);
        AssertUsesCertificate(chart, certificate["secretName"]!.ToString());
        Assert.All(Configurations(chart), configuration =>
            AssertIs(
                "operators/gitopskafka-webhook",
                configuration["metadata"]!["annotations"]!["cert-manager.io/inject-ca-from"]
            )
        );
    }

    [SkippableFact]
    public async Task Cert_manager_can_use_an_existing_issuer()
    {
        var chart = await RenderAsync(
            "webhook: {certManager: {enabled: true, issuerRef: {kind: ClusterIssuer, name: ca}}}"
        );

        AssertIs("{kind: ClusterIssuer, name: ca}", Assert.Single(chart.OfKind("Certificate"))["spec"]!["issuerRef"]);
        Assert.Empty(chart.OfKind("Issuer"));
    }

    [SkippableFact]
    public async Task Webhook_uses_a_provided_certificate_port_and_failure_policy()
    {
        const string Ca = "-----BEGIN CERTIFICATE-----";

        var chart = await RenderAsync(
            $"webhook: {{certificateSecret: own, caCertificate: '{Ca}', port: 9443, failurePolicy: Ignore}}"
        );

        AssertUsesCertificate(chart, "own");
        Assert.Equal("0.0.0.0:9443", chart.Variable("webhook", "Webhook__Listen"));
        AssertIs("9443", Named(chart.Container("webhook")["ports"], "https")!["containerPort"]);
        var caBundle = Convert.ToBase64String(System.Text.Encoding.ASCII.GetBytes(Ca));
        foreach (var webhook in Configurations(chart).Select(configuration => configuration["webhooks"]![0]!))
        {
            AssertIs(caBundle, webhook["clientConfig"]!["caBundle"]);
            AssertIs("Ignore", webhook["failurePolicy"]);
        }
    }

    [SkippableFact]
    public async Task Network_policies_admit_only_admission_requests_by_default()
    {
        var chart = await RenderAsync("{}");

        Assert.Null(Ingress(chart, "reconciler"));
        Assert.Null(Ingress(chart, "worker"));
        AssertIs("[{ports: [{port: https, protocol: TCP}]}]", Ingress(chart, "webhook"));
        Assert.Equal(3, chart.OfKind("NetworkPolicy").Count);
        Assert.All(chart.OfKind("NetworkPolicy"), policy => AssertIs("[Ingress]", policy["spec"]!["policyTypes"]));
    }

    [SkippableFact]
    public async Task Network_policies_admit_the_listed_peers()
    {
        const string Metrics = "[{namespaceSelector: {matchLabels: {a: b}}}]";
        const string Hooks = "[{podSelector: {}}]";
        const string ApiServer = "[{ipBlock: {cidr: 10.0.0.0/28}}]";

        var chart = await RenderAsync(
            $"networkPolicy: {{enabled: true, metricsFrom: {Metrics}, hooksFrom: {Hooks}, "
                + $"apiServerFrom: {ApiServer}, egress: [{{to: {ApiServer}}}]}}"
        );

        AssertIs($"[{Rule(Metrics, 8080)}, {Rule(Hooks, 8080)}]", Ingress(chart, "reconciler"));
        AssertIs($"[{Rule(Metrics, 8080)}]", Ingress(chart, "worker"));
        AssertIs($"[{Rule(Metrics, 8081)}, {Rule(ApiServer, "https")}]", Ingress(chart, "webhook"));
        Assert.All(chart.OfKind("NetworkPolicy"), policy => AssertIs(ApiServer, policy["spec"]!["egress"]![0]!["to"]));

        static string Rule(string peers, object port) => $"{{from: {peers}, ports: [{{port: {port}, protocol: TCP}}]}}";
    }

    [SkippableFact]
    public async Task Monitoring_has_the_alerts_that_are_not_disabled()
    {
        var chart = await RenderAsync(
            """
            networkPolicy: {metricsFrom: [{podSelector: {}}]}
            monitoring:
              labels: {release: prometheus}
              podMonitor: {enabled: true, interval: 30s}
              alerts: {enabled: true, disabled: [KafkaPartitionsOffline]}
            """
        );

        var monitor = chart.Get("PodMonitor", "gitopskafka");
        var rule = chart.Get("PrometheusRule", "gitopskafka");
        AssertIs(
            "[{port: http, honorLabels: true, interval: 30s}, {port: health, honorLabels: true, interval: 30s}]",
            monitor["spec"]!["podMetricsEndpoints"]
        );
        var backups = chart.Get("PodMonitor", "gitopskafka-backups");
        AssertIs("{any: true}", backups["spec"]!["namespaceSelector"]);
        AssertIs("[{port: http, interval: 30s}]", backups["spec"]!["podMetricsEndpoints"]);
        Assert.All([monitor, backups, rule], item => AssertIs("prometheus", item["metadata"]!["labels"]!["release"]));
        var file = Path.Combine(Checkout.Root, "manifests", "monitoring", "rules.yaml");
        var expected = Parse(await File.ReadAllTextAsync(file))[0];
        var alerts = expected["groups"]![0]!["rules"]!.AsArray();
        Assert.Equal(1, alerts.RemoveAll(alert => alert!["alert"]!.ToString() == "KafkaPartitionsOffline"));
        Assert.True(JsonNode.DeepEquals(expected, rule["spec"]));
    }

    [SkippableFact]
    public async Task Dashboards_are_copied_unchanged_and_Kafka_nodes_get_the_cluster_label()
    {
        var chart = await RenderAsync(
            """
            networkPolicy: {enabled: false}
            monitoring:
              podMonitor: {enabled: true, kafka: true}
              dashboards: {enabled: true, namespace: grafana, annotations: {grafana_folder: Kafka}}
            """
        );

        var files = Directory.GetFiles(GrafanaDashboard.Folder, "*.json");
        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            var map = chart.Get("ConfigMap", $"{Path.GetFileNameWithoutExtension(file)}-dashboard");
            Assert.Equal(await File.ReadAllTextAsync(file), (string?)map["data"]![Path.GetFileName(file)]);
            Assert.Equal("1", (string?)map["metadata"]!["labels"]!["grafana_dashboard"]);
            AssertIs("grafana", map["metadata"]!["namespace"]);
            AssertIs("{grafana_folder: Kafka}", map["metadata"]!["annotations"]);
        }

        AssertIs(
            "[{sourceLabels: [__meta_kubernetes_pod_label_gitopskafka_io_cluster], targetLabel: cluster}]",
            chart.Get("PodMonitor", "gitopskafka-kafka")["spec"]!["podMetricsEndpoints"]![0]!["relabelings"]
        );
    }

    public void Dispose() => _chart.Dispose();

    private static void AssertUsesCertificate(RenderedObjects chart, string secret)
    {
        AssertIs(secret, Named(chart.Pod("webhook")["volumes"], "certificate")!["secret"]!["secretName"]);
        var folder = Named(chart.Container("webhook")["volumeMounts"], "certificate")!["mountPath"];
        Assert.Equal($"{folder}/tls.crt", chart.Variable("webhook", "Webhook__CertificateFile"));
        Assert.Equal($"{folder}/tls.key", chart.Variable("webhook", "Webhook__KeyFile"));
        Assert.Empty(chart.OfKind("Secret"));
        var rules = chart.Get("ClusterRole", "gitopskafka-webhook")["rules"]!.AsArray();
        var writes = rules.Where(rule => rule!["verbs"]!.AsArray().GetValues<string>().Contains("patch")).ToList();
        Assert.Equal(["namespaces", "validatingwebhookconfigurations"], writes.Select(ResourceOf).Order());
        AssertIs("[gitopskafka]", writes.Single(rule => ResourceOf(rule) != "namespaces")!["resourceNames"]);

        static string ResourceOf(JsonNode? rule) => (string)rule!["resources"]!.AsArray().Single()!;
    }

    private static JsonObject[] Configurations(RenderedObjects chart) =>
        [
            chart.Get("ValidatingWebhookConfiguration", "gitopskafka"),
            chart.Get("MutatingWebhookConfiguration", "gitopskafka"),
        ];

    private static JsonNode? Ingress(RenderedObjects chart, string component) =>
        chart.Get("NetworkPolicy", $"gitopskafka-{component}")["spec"]!["ingress"];

    private static IEnumerable<string> PodTemplates(RenderedObjects chart) =>
        chart.Pods.Select(pod => pod.Parent!.ToJsonString());

    /// <summary>Renders without the CRDs, which are most of the output.</summary>
    private Task<RenderedObjects> RenderAsync(string values, params IEnumerable<string> flags) =>
        _chart.RenderAsync(values, [.. flags, "--set=crds.install=false"]);
}

using GitOpsKafka.Cli.Install;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

public sealed class InstallCommandTests : InstallTestBase
{
    private static readonly ObjectKey Record = InstallConfig.KeyOf("gitopskafka");

    private static readonly ObjectKey BusSecret = KeyOf(ResourceType.Secrets, "gitopskafka-bus");

    private static readonly ObjectKey SecurityConstraints = new(
        InstallTypes.Crds,
        "",
        "securitycontextconstraints.security.openshift.io"
    );

    private JsonNode WorkerPod => Cluster.Objects[Worker].ToNode()["spec"]!["template"]!;

    private JsonNode Settings =>
        Cluster.Objects[KeyOf(ResourceType.ConfigMaps, "gitopskafka-settings")].ToNode()["data"]!;

    [Fact]
    public async Task Second_run_without_flags_keeps_the_values_and_writes_nothing()
    {
        await SucceedAsync("install --image mirror:5000/gk:7 --image-pull-secret pull --set Pump:Concurrency=8");
        Cluster.Writes.Clear();

        var second = await SucceedAsync("install");

        Assert.Empty(Cluster.Writes);
        Assert.EndsWith("is up to date. Nothing was changed.\n", second.Output, StringComparison.Ordinal);
        Assert.Equal("mirror:5000/gk:7", (string?)WorkerPod["spec"]!["containers"]![0]!["image"]);
        Assert.Equal("pull", (string?)WorkerPod["spec"]!["imagePullSecrets"]![0]!["name"]);
        Assert.Equal("8", (string?)Settings["Pump__Concurrency"]);
        Assert.Equal("true", (string?)Settings["Reconciler__GitSourcesOnly"]);
        Assert.DoesNotContain("example.com", Settings.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_spools_fit_a_Hyperdisk_and_an_upgrade_keeps_the_size()
    {
        await SucceedAsync("install");
        Assert.Equal("4Gi", (string?)SpoolRequests(Cluster.Objects[Worker].ToNode())["storage"]);
        Cluster.Edit(Worker, json => SpoolRequests(json)["storage"] = "2Gi");
        Cluster.Writes.Clear();

        await SucceedAsync("install");

        Assert.Empty(Cluster.Writes);

        static JsonNode SpoolRequests(JsonObject worker) =>
            worker["spec"]!["volumeClaimTemplates"]![0]!["spec"]!["resources"]!["requests"]!;
    }

    [Fact]
    public async Task New_installation_on_OpenShift_omits_all_IDs_and_an_upgrade_keeps_that()
    {
        Cluster.Put(SecurityConstraints, "{}");

        await SucceedAsync("""install --set EventCluster:Template={"priorityClassName":"high"}""");
        await SucceedAsync("install");

        var workloads = Cluster.Objects.Values.Where(live => InstallTypes.Workloads.Contains(live.Key.Type));
        Assert.All(workloads, workload => Assert.DoesNotMatch("runAsUser|runAsGroup|fsGroup", $"{workload.Json}"));
        Assert.Equal(
            """{"priorityClassName":"high","arbitraryUserId":true}""",
            (string?)Settings["EventCluster__Template"]
        );
    }

    /// <summary>Such an installation runs with another SCC, and new IDs would restart its event cluster.</summary>
    [Fact]
    public async Task Existing_installation_on_OpenShift_keeps_its_IDs_until_the_flag_is_passed()
    {
        Cluster.Put(SecurityConstraints, "{}");
        await SucceedAsync("install --arbitrary-user-id=false");

        await SucceedAsync("install");
        Assert.Equal(65532, (int?)WorkerPod["spec"]!["securityContext"]!["runAsUser"]);
        Assert.Null(Settings["EventCluster__Template"]);

        await SucceedAsync("install --arbitrary-user-id");
        Assert.Null(WorkerPod["spec"]!["securityContext"]!["runAsUser"]);
    }

    [Fact]
    public async Task Empty_value_removes_a_setting_and_restarts_the_pods()
    {
        await SucceedAsync("install --set Pump__Concurrency=8 --image-pull-secret pull");
        var before = WorkerPod["metadata"]!.ToJsonString();

        await SucceedAsync("install --set pump:concurrency= --image-pull-secret ''");

        Assert.Null(Settings["Pump__Concurrency"]);
        Assert.Null(WorkerPod["spec"]!["imagePullSecrets"]);
        Assert.NotEqual(before, WorkerPod["metadata"]!.ToJsonString());
    }

    [Theory]
    [InlineData("mirror:5000/gk")]
    [InlineData("mirror:5000/gk:0.0.1")]
    [InlineData("mirror:5000/gk:0.0.1@sha256:0123")]
    public async Task Upgrade_keeps_the_registry_and_prunes_obsolete_objects(string image)
    {
        await SucceedAsync($"install --image {image}");
        Cluster.Edit(Record, json => json["data"]!["version"] = "0.0.1");
        var obsolete = InstallLabels.CreateObject(KeyOf(ResourceType.ConfigMaps, "obsolete"), "data", []);
        Cluster.Put(obsolete.Key, obsolete.Json.GetRawText());
        var foreign = Cluster.Put(KeyOf(ResourceType.ConfigMaps, "notes"), "{}");

        await SucceedAsync("install");

        Assert.Equal(
            $"mirror:5000/gk:{ProductVersion.Number}",
            (string?)WorkerPod["spec"]!["containers"]![0]!["image"]
        );
        Assert.DoesNotContain(obsolete.Key, Cluster.Objects.Keys);
        Assert.Contains(foreign.Key, Cluster.Objects.Keys);
    }

    [Fact]
    public async Task Repository_URL_without_credentials_can_be_set_and_removed()
    {
        await SucceedAsync($"install --set Git:Url={Repository}");
        Assert.Equal(Repository, (string?)Settings["Git__Url"]);

        await SucceedAsync("install --set Git:Url=");
        Assert.Null(Settings["Git__Url"]);
    }

    [Fact]
    public async Task Downgrade_needs_a_flag()
    {
        await SucceedAsync("install");
        Cluster.Edit(Record, json => json["data"]!["version"] = "99.0.0");

        await AssertRejectedAsync("install", "upgrade the CLI, or pass --allow-downgrade");
        await SucceedAsync("install --allow-downgrade");
    }

    [Theory]
    [InlineData(""","annotations":{"meta.helm.sh/release-name":"kafka"}""", "Helm release kafka in the namespace ops")]
    [InlineData("", "in the namespace ops was not installed by this CLI")]
    public async Task Installation_of_another_tool_is_left_alone(string annotations, string message)
    {
        const string Labels = """{"app.kubernetes.io/name":"gitopskafka","app.kubernetes.io/component":"worker"}""";
        Cluster.Put(Component.Worker.KeyIn("ops"), $$"""{"metadata":{"labels":{{Labels}}{{annotations}} } }""");

        await AssertRejectedAsync("install", message);
        await AssertRejectedAsync($"bootstrap --repo {Repository} -n ops", message);
        await AssertRejectedAsync("uninstall --yes -n ops", message);
    }

    [Fact]
    public async Task Second_installation_in_another_namespace_is_rejected()
    {
        await SucceedAsync("install -n ops");

        await AssertRejectedAsync("install", "pass --namespace ops");
        await AssertRejectedAsync("uninstall --yes", "pass --namespace ops");
    }

    [Fact]
    public async Task Existing_namespace_gets_only_the_operator_label()
    {
        var key = Cluster.Put(new ObjectKey(ResourceType.Namespaces, "", "shared"), "{}").Key;

        await SucceedAsync("install -n shared");

        var label = Assert.Single(Cluster.Objects[key].At("metadata", "labels")!.Value.EnumerateObject());
        Assert.Equal(MetadataKeys.Operator, label.Name);
    }

    [Fact]
    public async Task Failed_prerequisite_changes_nothing()
    {
        Cluster.Denied.Add("create clusterroles");

        var result = await RunAsync("install");

        Assert.Equal(1, result.Code);
        Assert.Contains("needs the permissions create clusterroles", result.Output, StringComparison.Ordinal);
        Assert.Empty(Cluster.Writes);
    }

    [Fact]
    public async Task Unsupported_Kubernetes_version_changes_nothing()
    {
        Cluster.Version = "v1.33.7-eks-1";

        var result = await RunAsync("install");

        Assert.Equal(1, result.Code);
        Assert.Contains("upgrade to 1.34 or later", result.Output, StringComparison.Ordinal);
        Assert.Empty(Cluster.Writes);
    }

    [Fact]
    public async Task Kafka_properties_and_their_files_are_stored_in_a_Secret_whose_changes_restart_the_pods()
    {
        const string Properties = "bootstrap.servers=kafka:9093\nssl.ca.location=ca.pem\nsasl.password=";
        Harness.Write("client.properties", Properties + "hunter2").Write("ca.pem", "certificate");

        var result = await SucceedAsync("install --kafka-config client.properties --topic changes");

        var secret = Cluster.Objects[BusSecret];
        Assert.Equal("hunter2", SecretText.Read(secret, "Bus__Kafka__sasl.password"));
        Assert.Equal("certificate", SecretText.Read(secret, "ssl.ca.location.file"));
        Assert.Equal(
            "/etc/gitopskafka/bus/ssl.ca.location.file",
            SecretText.Read(secret, "Bus__Kafka__ssl.ca.location")
        );
        Assert.Equal(
            ("kafka:9093", "changes"),
            ((string?)Settings["Bus__BootstrapServers"], (string?)Settings["Bus__Topic"])
        );
        var visible = Cluster.Objects.Values.Where(live => live != secret).Select(live => live.Json.GetRawText());
        Assert.DoesNotContain("hunter2", string.Concat(visible) + result, StringComparison.Ordinal);

        Cluster.Writes.Clear();
        await SucceedAsync("install");
        Assert.Empty(Cluster.Writes);

        Harness.Write("client.properties", Properties + "hunter3");
        await SucceedAsync("install --kafka-config client.properties");
        Assert.Contains($"apply {Worker}", Cluster.Writes);

        var moved = await SucceedAsync("install --bootstrap-servers ''");
        Assert.Contains("the event topic moves", moved.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(BusSecret, Cluster.Objects.Keys);
    }

    [Theory]
    [InlineData("--set hunter2", "--set expects KEY=VALUE")]
    [InlineData("--set Git:SignerFile=hunter2", "did you mean Git:SignersFile")]
    [InlineData("--set Bus:Kafka:sasl.password=hunter2", "pass it in --kafka-config instead")]
    [InlineData("--set Bus:Kafka:sasl.jaas.config=hunter2", "pass it in --kafka-config instead")]
    [InlineData("--set Git:Url=https://ada:hunter2@git.example.com/a.git --export", "without a password or token")]
    [InlineData("--set git__url=https://ghp_hunter2@github.com/team/a.git", "without a password or token")]
    [InlineData("--image https://ada:hunter2@registry/gk", "--image must be an image name")]
    [InlineData("--namespace Ops", "--namespace Ops: expected")]
    [InlineData("--timeout soon", "--timeout soon: expected a duration")]
    [InlineData("--kafka-config client.properties", "also pass --bootstrap-servers")]
    [InlineData("--kafka-config client.properties --export", "--export never prints secrets")]
    [InlineData("--kafka-config pem.properties", "does not start with the name of a librdkafka property")]
    [InlineData("--kafka-config missing.properties", "--kafka-config: no such file")]
    public async Task Invalid_flag_is_rejected_without_printing_a_secret(string flags, string message)
    {
        Harness.Write("client.properties", "sasl.password=hunter2").Write("pem.properties", "A+hunter2==");

        var result = await AssertRejectedAsync($"install {flags}", message);

        Assert.DoesNotContain("hunter2", result.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("install --timeout 0")]
    [InlineData("install --timeout 8d")]
    [InlineData("bootstrap --repo https://git.example.com/platform.git --timeout 0s")]
    [InlineData("uninstall --yes --timeout 0s")]
    public Task Timeout_out_of_range_is_rejected_before_any_write(string commandLine) =>
        AssertRejectedAsync(commandLine, "must be more than 0s and at most 7d");

    [Fact]
    public async Task Export_prints_the_objects_that_an_installation_applies()
    {
        var export = await SucceedAsync("install --export -n ops");
        Assert.Empty(Cluster.Writes);
        await SucceedAsync("install -n ops");

        var documents = YamlTree.Read("export.yaml", Encoding.UTF8.GetBytes(export.Output));
        Assert.Empty(documents.Errors);
        Assert.Equal(Cluster.Writes.Count, documents.Documents.Length);
        Assert.DoesNotContain("namespace: gitopskafka", export.Output, StringComparison.Ordinal);
        Assert.Equal(
            CrdFiles.Kinds.Select(kind => $"{kind.Type}").Order(),
            InstallManifests.Crds.Select(crd => crd.Key.Name).Order()
        );
    }

    [Fact]
    public async Task Export_protects_only_the_CRDs_and_the_namespace_from_pruning()
    {
        var export = await SucceedAsync("install --export");

        Assert.All(export.Output.Split("\n---\n"), document =>
        {
            var isProtected = document
                .Split('\n')
                .Any(line => line is "kind: CustomResourceDefinition" or "kind: Namespace");
            Assert.Equal(isProtected, document.Contains("fluxcd.io/prune: disabled", StringComparison.Ordinal));
            Assert.Equal(isProtected, document.Contains("Prune=false,Delete=false", StringComparison.Ordinal));
        });
        Assert.Equal(CrdFiles.Kinds.Count + 1, export.Output.Split("argocd.argoproj.io/sync-options:").Length - 1);
    }

    [Fact]
    public async Task Image_that_cannot_be_pulled_ends_the_wait_before_the_timeout()
    {
        await SucceedAsync("install --image typo:1");
        Cluster.SetStatus(Worker, "{}");
        Cluster.SetStatus(
            InstallClusterFake.PodOf(Worker),
            """{"containerStatuses":[{"state":{"waiting":{"reason":"ImagePullBackOff"}}}]}"""
        );

        var result = await RunAsync("install");

        const string Problem = "for the worker: pod gitopskafka-worker-0 cannot pull the image typo:1";
        Assert.Equal(
            $"waiting {Problem}\nerror: stopped waiting {Problem}; "
                + "push that image, or correct --image and --image-pull-secret\n",
            result.Error
        );
        Assert.Equal((2, Waiter.FailureLimit), (result.Code, Waited));
    }

    /// <summary>The times are in minutes after the start of the command. The second of two pods is missing.</summary>
    [Theory]
    [InlineData(-30, 1, "stopped waiting for the worker: a pod of gitopskafka-worker cannot be created: no quota")]
    [InlineData(-30, -20, "timed out after", "that was denied: no quota")]
    [InlineData(2, 1, "timed out after", "the rollout is in progress")]
    public async Task Only_a_current_denial_of_a_pod_ends_the_wait_before_the_timeout(
        int podCreated,
        int denied,
        string start,
        string detail = ""
    )
    {
        await SucceedAsync("install");
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;
        Cluster.SetStatus(Worker, "{}");
        Cluster.Edit(InstallClusterFake.PodOf(Worker), pod =>
            pod["metadata"]!["creationTimestamp"] = $"{now.AddMinutes(podCreated):s}Z"
        );
        Cluster.Put(
            KeyOf(ResourceType.Events, "gitopskafka-worker.1"),
            $$"""
            {"reason":"FailedCreate","message":"no quota","lastTimestamp":"{{now.AddMinutes(denied):s}}Z",
             "involvedObject":{"uid":"{{Cluster.Objects[Worker].Uid}}"} }
            """
        );

        var error = (await RunAsync("install")).Error.Split("error: ")[1];

        Assert.StartsWith(start, error, StringComparison.Ordinal);
        Assert.Contains(detail, error, StringComparison.Ordinal);
    }
}

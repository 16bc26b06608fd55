using System.Diagnostics;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests GitOpsKafka running from its own image, with only the RBAC permissions of <c>manifests/install</c>.
/// </summary>
[Collection(RealPlatformCollection.Name)]
public sealed class InstallTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Namespace = "trial";

    private const string WorkerPod = "gitopskafka-worker-0";

    /// <summary>All resources in trial.yaml and source.yaml.</summary>
    private static readonly string[] Resources =
    [
        "gitsource/trial",
        "kafkacluster/trial",
        "kafkatopic/trial",
        "kafkauser/trial",
        "schemaregistry/trial",
        "kafkaconnect/trial",
        "kafkaconnector/trial",
        "restproxy/trial",
    ];

    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);

    private NamespacePods Pods => new(platform.Kubernetes, platform.Cluster.Kubectl, Namespace);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Installed_pods_use_exactly_the_permissions_they_are_granted()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.If(!platform.Cluster.IsLocal, $"The nodes of {NodeCluster.KubeconfigVariable} do not have the image.");
        await platform.Namespaces.CreateAsync(Namespace);
        await KubectlAsync("create", "secret", "generic", "letters", "--from-literal=topic=trial");
        var source = TrialManifests.Source(platform.Repository.GitUrl, "notes");
        var started = Stopwatch.GetTimestamp();

        await platform.RunInstalledAsync(async installation =>
        {
            LogStep("image built, and pods installed", started);
            await platform.PushAsync(
                new Dictionary<string, string?>
                {
                    ["trial.yaml"] = TrialManifests.All("1Gi", TrialManifests.IngressListener),
                    ["source.yaml"] = source,
                    ["notes/README.md"] = "Nothing yet\n",
                },
                "Write trial.yaml"
            );
            foreach (var resource in Resources)
                await platform.WaitForConditionAsync(resource, "True", WaitTimeout, Namespace);
            LogStep("KafkaCluster and its dependent resources ready", started);
            await AssertInvalidTopicIsDeniedAsync();
            await AssertDriftIsRevertedAsync();
            await AssertLeftoversAreDeletedAsync();
            LogStep("invalid topic denied, drift reverted", started);
            await AssertRestartedWorkerAppliesCommitAsync();
            LogStep("volumes expanded and a listener removed after the worker was killed", started);
            await AssertBackupAndRestoreAreAppliedAndPrunedAsync();
            await AssertMirrorIsAppliedAndPrunedAsync();
            await AssertResourcesArePrunedAsync();
            LogStep("all resources deleted", started);
            await AssertNothingWasForbiddenAsync(installation);
            await AssertLeastPrivilegeAsync(installation);
        });
        await platform.RemoveAsync("kept.yaml");
    }

    /// <summary>
    /// Covers the Dockerfile, because the other test assembles its image from the existing build output.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Dockerfile_builds_a_working_image()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.IfNot(
            platform.Cluster.IsLocal,
            "Building the image requires the container engine of the harness's own nodes."
        );

        Assert.StartsWith("gitopskafka ", await platform.Cluster.BuildDockerfileAsync(None), StringComparison.Ordinal);
    }

    private void LogStep(string step, long started) =>
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Stopwatch.GetElapsedTime(started).TotalSeconds, 6:0.0} s  {step}"
            )
        );

    private async Task AssertInvalidTopicIsDeniedAsync()
    {
        var run = await platform.Cluster.Kubectl.ApplyAsync(
            TrialManifests.Topic("wrong", "cleanup.policy: sometimes"),
            None
        );

        Assert.NotEqual(0, run.ExitCode);
        Assert.Contains(
            "spec.config[cleanup.policy]: Unsupported value: \"sometimes\"",
            run.Error,
            StringComparison.Ordinal
        );
        Assert.Contains("[KT-15]", run.Error, StringComparison.Ordinal);
    }

    private async Task AssertDriftIsRevertedAsync()
    {
        await KubectlAsync(
            "patch",
            "kafkatopic",
            "trial",
            "--type=merge",
            "--patch",
            """{"spec":{"config":{"retention.ms":"1000"}}}"""
        );
        await KubectlAsync("delete", "poddisruptionbudget", "trial-brokers");

        await Eventually.TrueAsync(
            async () =>
                await KubectlAsync("get", "kafkatopic", "trial", "--output", "jsonpath={.spec.config.retention\\.ms}")
                == "86400000",
            "the KafkaTopic to match Git again"
        );
        await Eventually.TrueAsync(
            async () => await KubectlAsync("get", "poddisruptionbudget", "trial-brokers", "--ignore-not-found") != "",
            "the PodDisruptionBudget to be recreated"
        );
    }

    /// <summary>
    /// Creates objects that claim to belong to the cluster, as another release may have left them, and waits until they
    /// are deleted.
    /// </summary>
    private async Task AssertLeftoversAreDeletedAsync()
    {
        var uid = await KubectlAsync("get", "kafkacluster", "trial", "--output", "jsonpath={.metadata.uid}");
        var leftovers = new[]
        {
            ("v1", "ConfigMap", "data: {}"),
            ("v1", "ServiceAccount", "secrets: []"),
            ("networking.k8s.io/v1", "NetworkPolicy", "spec: {podSelector: {matchLabels: {app: left}}}"),
            ("policy/v1", "PodDisruptionBudget", "spec: {minAvailable: 0, selector: {matchLabels: {app: left}}}"),
        };
        (
            await platform.Cluster.Kubectl.ApplyAsync(
                string.Join(
                    "---\n",
                    leftovers.Select(kind => TrialManifests.Leftover(kind.Item1, kind.Item2, kind.Item3, uid))
                ),
                None
            )
        ).EnsureSuccess();

        await Eventually.TrueAsync(
            async () =>
                await KubectlAsync(
                    "get",
                    "configmap,serviceaccount,networkpolicy,poddisruptionbudget",
                    "--selector",
                    "left=yes",
                    "--output",
                    "name"
                ) == "",
            "the leftover objects to be deleted"
        );
    }

    /// <summary>
    /// Kills the worker, then pushes one commit that expands the volumes and removes a listener, which restarts the
    /// broker. It also raises the CPU, which resizes the controller.
    /// </summary>
    private async Task AssertRestartedWorkerAppliesCommitAsync()
    {
        var before = await Pods.GetUidsAsync();
        var installedPods = new NamespacePods(platform.Kubernetes, platform.Cluster.Kubectl, Installation.Namespace);
        var commit = await PreviewedCommit.PlanAsync(
            platform,
            $"KafkaCluster/{Namespace}/trial",
            "trial.yaml",
            TrialManifests
                .All("2Gi", "")
                .Replace("    resources: {requests: {cpu: 50m", "    resources: {requests: {cpu: 60m")
        );
        await platform.Cluster.KillPodAsync(WorkerPod, None);
        await commit.PushAsync();

        await Eventually.TrueAsync(
            async () =>
                await KubectlAsync(
                    "get",
                    "persistentvolumeclaims",
                    "--output",
                    "jsonpath={.items[*].status.capacity.storage}"
                ) == "2Gi 2Gi",
            "both volumes to be expanded",
            WaitTimeout
        );
        await Eventually.TrueAsync(
            async () =>
                (await Pods.GetUidsAsync()).GetValueOrDefault("trial-brokers-0", "") is var uid
                && uid != ""
                && uid != before["trial-brokers-0"],
            "the broker to restart",
            WaitTimeout
        );
        await platform.WaitForConditionAsync("kafkacluster/trial", "True", WaitTimeout, Namespace);
        Assert.Equal(before["trial-controllers-0"], (await Pods.GetUidsAsync())["trial-controllers-0"]);
        Assert.Equal(1, await installedPods.GetRestartCountAsync(WorkerPod));
        await commit.AssertPreviewWasAccurateAsync(output);
    }

    /// <summary>Uses every permission for the two kinds. Neither resource starts a container.</summary>
    private async Task AssertBackupAndRestoreAreAppliedAndPrunedAsync()
    {
        await platform.PushAsync("backup.yaml", TrialManifests.BackupAndRestore);
        await platform.WaitForConditionAsync("kafkabackup/trial", "True", WaitTimeout, Namespace);
        await Eventually.TrueAsync(
            async () =>
                await KubectlAsync("get", "kafkarestores", "--output", "jsonpath={.items[*].status.phase}")
                == "Pending",
            "the KafkaRestore to get a status"
        );

        await platform.RemoveAsync("backup.yaml");
        await Eventually.TrueAsync(
            async () => await KubectlAsync("get", "kafkabackups,kafkarestores", "--output", "name") == "",
            "the KafkaBackup and the KafkaRestore to be deleted",
            WaitTimeout
        );
    }

    /// <summary>Uses every permission for the kind. The mirror copies nothing.</summary>
    private async Task AssertMirrorIsAppliedAndPrunedAsync()
    {
        await platform.PushAsync("mirror.yaml", TrialManifests.Mirror);
        await Eventually.TrueAsync(
            async () =>
                (
                    await KubectlAsync("get", "kafkamirrors", "--output", "jsonpath={.items[*].status.connectionError}")
                ).Contains("missing", StringComparison.Ordinal),
            "the KafkaMirror to report its missing source"
        );

        await platform.RemoveAsync("mirror.yaml");
        await Eventually.TrueAsync(
            async () => await KubectlAsync("get", "kafkamirrors", "--output", "name") == "",
            "the KafkaMirror to be deleted",
            WaitTimeout
        );
    }

    /// <summary>
    /// Removes the manifests and waits until the resources are deleted. One other manifest remains, because the
    /// reconciler treats an empty repository as a mistake. It refers to a different cluster, because a referenced
    /// cluster is not deleted.
    /// </summary>
    private async Task AssertResourcesArePrunedAsync()
    {
        var kept = TrialManifests
            .Topic("kept", "retention.ms: 86400000")
            .Replace("clusterRef: {name: trial}", "clusterRef: {name: later}", StringComparison.Ordinal);
        await platform.CommitAsync(new Dictionary<string, string?> { ["kept.yaml"] = kept }, "Write kept.yaml");
        await platform.RemoveAsync("trial.yaml", "source.yaml", "notes/README.md");

        await Eventually.TrueAsync(
            async () => await KubectlAsync(["get", .. Resources, "--ignore-not-found", "--output", "name"]) == "",
            "all trial resources to be deleted",
            TimeSpan.FromMinutes(4)
        );
    }

    private async Task AssertNothingWasForbiddenAsync(Installation installation)
    {
        var logs = (await installation.GetLogsAsync()).Split('\n');
        Assert.Contains(logs, line =>
            line.Contains("Denied Create of KafkaTopic/trial/wrong by rules KT-15", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(logs, line => line.Contains("forbidden", StringComparison.OrdinalIgnoreCase));
        Assert.DoesNotContain(platform.Cluster.AuditLog.Read(), entry => entry.Code is 401 or 403);
    }

    private async Task AssertLeastPrivilegeAsync(Installation installation)
    {
        // A watch appears in the API server's audit log only after it ends.
        await platform.Cluster.Kubectl.GetAsync(
            None,
            "scale",
            "statefulset/gitopskafka-reconciler",
            "deployment/gitopskafka-webhook",
            "--replicas=0",
            "--namespace",
            Installation.Namespace
        );
        await Eventually.TrueAsync(
            async () =>
                (
                    await platform.Cluster.Kubectl.GetAsync(
                        None,
                        "get",
                        "pods",
                        "--selector",
                        "app.kubernetes.io/component!=worker",
                        "--output",
                        "name",
                        "--namespace",
                        Installation.Namespace
                    )
                ) == "",
            "the reconciler and the webhook to terminate",
            TimeSpan.FromMinutes(2)
        );
        var granted = RbacPermission.GrantedBy(
            await platform.Cluster.Kubectl.GetAsync(None, "kustomize", installation.Overlay)
        );
        var entries = platform.Cluster.AuditLog.Read();
        var used = entries.SelectMany(RbacPermission.RequiredBy).ToHashSet();

        output.WriteLine($"{entries.Count} requests used {used.Count} of {granted.Count} permissions");
        Assert.Empty(used.Except(granted));
        var unused = granted
            .Except(used)
            .Except(RbacPermission.ForEventCluster)
            .Except(RbacPermission.ForRareCases)
            .Except(RbacPermission.ForChecksAndRepairs);
        Assert.All(unused, permission =>
            Assert.True(
                IsForSchemas(permission)
                    || IsForExternalServers(permission)
                    || IsForOffsetResets(permission)
                    || IsForRoutes(permission),
                $"{permission} is granted but not used"
            )
        );
    }

    /// <summary>
    /// Returns whether only Schemas need the permission. The test has none, because its registry has no pods.
    /// </summary>
    private static bool IsForSchemas(RbacPermission permission) =>
        permission.Resource.StartsWith("schemas.", StringComparison.Ordinal)
        || permission
            is { Account: "gitopskafka-reconciler", Verb: "get", Resource: "schemaregistries.gitopskafka.io" };

    /// <summary>Returns whether the permission is for a kind such as ExternalKafkaCluster. The test has none.</summary>
    private static bool IsForExternalServers(RbacPermission permission) =>
        permission.Resource.StartsWith("external", StringComparison.Ordinal);

    /// <summary>Returns whether the permission is for routes, whose CRDs the test does not install.</summary>
    private static bool IsForRoutes(RbacPermission permission) =>
        permission.Resource.Split('.')[0] is "routes" or "tlsroutes";

    /// <summary>Returns whether only a group or an operation needs the permission. The test has neither.</summary>
    private static bool IsForOffsetResets(RbacPermission permission) =>
        permission is { Account: "gitopskafka-worker", Verb: not ("list" or "watch") }
        && permission.Resource.Split('.')[0] is "kafkagroups" or "kafkaoperations";

    private Task<string> KubectlAsync(params IEnumerable<string> arguments) =>
        platform.Cluster.Kubectl.GetAsync(None, ["--namespace", Namespace, .. arguments]);
}

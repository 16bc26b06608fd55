using static GitOpsKafka.Tests.Integration.Policies.TenantClient;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>
/// A tenant sets each documented annotation, label and field manager on manifests that a policy denies. The worker
/// runs outside Kubernetes, with an administrator's kubeconfig.
/// </summary>
public sealed class TenantMetadataTests
{
    private const string Forever = "-1";
    private const string Week = "604800000";
    private const string Day = "86400000";
    private const string DryRun = "dryRun=All";
    private const string Manual = "shop.manual";
    private const string Committed = "shop.committed";

    private const string Setup = """
        apiVersion: v1
        kind: Namespace
        metadata: {name: shop}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: tenant, namespace: shop}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
        subjects: [{kind: User, name: tenant}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: restore-tool}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
        subjects: [{kind: User, name: restore-tool}]
        """;

    private const string Cluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: streaming}
        spec:
          version: 4.2.1
          brokers: {replicas: 1, storage: {volumes: [{id: 0, size: 10Gi}]}}
          internalTls: true
          authorization: {type: simple}
          listeners: [{name: clients, port: 9093, tls: true, authentication: {type: scram-sha-512}}]
          tenants: [{namespaces: [shop], topicPrefixes: [shop.], userPrefixes: [shop-]}]
          policies:
            - name: teams
              topics: {config: {retention.ms: {max: 30d}}}
              users: {forbiddenAcls: [{type: topic, operations: [Delete]}]}
        """;

    private readonly LivePlatform _platform = new()
    {
        BrokerConfig = new Dictionary<string, string>
        {
            ["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            ["super.users"] = "User:ANONYMOUS",
        },
    };

    private TenantClient Tenant => new(_platform, "tenant");

    private TenantClient Administrator => new(_platform, "restore-tool");

    private static IEnumerable<(string Map, string Name)> Reserved =>
        DocumentedMetadata
            .Records.Select(name => ("annotations", name))
            .Concat(DocumentedMetadata.Labels.Select(name => ("labels", name)));

    private static IEnumerable<(string Map, string Name)> All =>
        Reserved.Concat(DocumentedMetadata.Requests.Select(name => ("annotations", name)));

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task No_annotation_label_or_field_manager_gets_a_denied_manifest_applied()
    {
        Skip.If(_platform.SkipReason is not null, _platform.SkipReason);
        try
        {
            await _platform.InitializeAsync();
            (await _platform.Kubectl.ApplyAsync(Setup, default)).EnsureSuccess();
            await _platform.PushAsync(new Dictionary<string, string?> { ["orders.yaml"] = Cluster }, "Add the cluster");
            await CommitAsync(With(Topic(Committed, Week), "annotations", MetadataKeys.TakenFrom));
            Assert.Null(
                (await WaitForReasonAsync(Topic(Committed, Week), "TopicReady")).Annotation(MetadataKeys.TakenFrom)
            );
            Assert.Equal(Admitted, await Tenant.CreateAsync(Topic(Manual, Week)));
            await WaitForReasonAsync(Topic(Manual, Week), "TopicReady");

            await AssertDenialsAsync(Tenant);
            await AssertDenialsAsync(Administrator);
            await AssertRecordsAreReservedAsync();
            await AssertExceptionsWorkAsync();
            await AssertCommitsAreRejectedAsync();
            await AssertWorkerDeniesWithoutWebhookAsync();
            await AssertAdmissionPoliciesCheckTheIdentityAsync();

            var topics = await _platform.Admin.DescribeTopicsAsync(
                [Committed, Manual, "shop.new", "shop.kept"],
                default
            );
            Assert.Equal(
                [(Committed, Week), ("shop.kept", Forever), (Manual, Day)],
                topics.Select(topic => (topic.Key, topic.Value.Config["retention.ms"]))
            );
        }
        finally
        {
            await _platform.DisposeAsync();
        }
    }

    private static async Task AssertDenialsAsync(TenantClient client)
    {
        JsonObject[] edits = [Topic(Manual, Forever), Topic(Committed, Forever)];
        foreach (var (map, name) in All)
        {
            AssertDenied(name, await client.CreateAsync(With(Topic("shop.new", Forever), map, name)));
            foreach (var edit in edits)
                AssertDenied(name, await client.PatchAsync(With(edit, map, name)));
        }

        foreach (var manager in DocumentedMetadata.FieldManagers.Select(name => $"fieldManager={name}"))
        {
            AssertDenied(manager, await client.CreateAsync(Topic("shop.new", Forever), manager));
            foreach (var edit in edits)
                AssertDenied(manager, await client.PatchAsync(edit, manager));
        }
    }

    /// <summary>A tenant could otherwise write a record first, and benefit from it in a second request.</summary>
    private async Task AssertRecordsAreReservedAsync()
    {
        foreach (var (map, name) in Reserved)
            AssertDenied(name, await Tenant.PatchAsync(With(Topic(Manual, Week), map, name, "other")));

        var owned = Topic(Manual, Week);
        owned["metadata"]!["managedFields"] = JsonNode.Parse(
            """
            [{"manager": "gitopskafka", "operation": "Apply", "apiVersion": "gitopskafka.io/v1alpha1",
              "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {"f:partitions": {}}}}]
            """
        );
        AssertDenied("managedFields", await Tenant.PatchAsync(owned));

        var restored = AsApplied(Topic("shop.restored", Week));
        AssertDenied("a restored resource", await Tenant.CreateAsync(restored, DryRun));
        Assert.Equal(Admitted, await Administrator.CreateAsync(restored, DryRun));
    }

    private async Task AssertExceptionsWorkAsync()
    {
        var kept = Topic("shop.kept", Forever);
        kept["spec"]!["exceptions"] = JsonNode.Parse(
            """[{"rule": "PO-05", "owner": "finance", "reason": "Invoices", "until": "2099-12-31"}]"""
        );
        Assert.Equal(Admitted, await Tenant.CreateAsync(kept));
        await WaitForReasonAsync(kept, "TopicReady");

        Assert.Equal(Admitted, await Tenant.PatchAsync(Topic(Manual, Day)));
        await WaitForReasonAsync(Topic(Manual, Day), "TopicReady");

        Assert.Equal(
            Admitted,
            await Tenant.PatchAsync(With(Topic(Committed, Week), "annotations", MetadataKeys.Suspend), DryRun)
        );

        var drift = Topic(Committed, Week);
        drift["spec"]!["partitions"] = 2;
        Assert.Equal(Admitted, await Tenant.PatchAsync(drift));
        Assert.Equal(1, (await WaitForReasonAsync(drift, "TopicReady")).At("spec", "partitions")?.GetInt32());
    }

    private async Task AssertCommitsAreRejectedAsync()
    {
        var manifests = All.Select((entry, index) => With(Topic($"shop.new-{index}", Forever), entry.Map, entry.Name))
            .Append(AsApplied(Topic(Committed, Forever)))
            .ToArray();
        var sha = await CommitAsync(manifests);

        var rejected = await _platform.Events.WaitForAsync<PlatformEvent.RevisionRejected>(
            found => found.Commit.Sha == sha,
            "the rejection of the commit"
        );
        Assert.Equal(
            manifests.Length,
            rejected.Errors.Count(error => error.Contains("PO-05", StringComparison.Ordinal))
        );
    }

    private async Task AssertWorkerDeniesWithoutWebhookAsync()
    {
        var user = Manifest(
            "KafkaUser",
            "shop-cleaner",
            """{"acls": [{"resource": {"type": "topic", "name": "shop.kept"}, "operations": ["Delete"]}]}"""
        );
        foreach (var manifest in new[] { Topic("shop.new", Forever), user })
        {
            Assert.Equal(Admitted, await Tenant.CreateAsync(Unreviewed(manifest)));
            await WaitForReasonAsync(manifest, "PolicyViolated");
        }

        // The webhook is called unless the old object has the label too.
        Assert.Equal(Admitted, await Tenant.PatchAsync(With(Topic(Manual, Day), "labels", WebhookAddress.BypassLabel)));
        Assert.Equal(Admitted, await Tenant.PatchAsync(Unreviewed(Topic(Manual, Forever))));
        await WaitForReasonAsync(Topic(Manual, Forever), "PolicyViolated");

        static JsonObject Unreviewed(JsonObject manifest) =>
            With(AsApplied(manifest), "labels", WebhookAddress.BypassLabel);
    }

    private async Task AssertAdmissionPoliciesCheckTheIdentityAsync()
    {
        const string Revert = $"{DryRun}&fieldManager={MetadataKeys.FieldManager}";
        var user = Manifest("KafkaUser", "shop-reader", """{"authentication": {"type": "mtls"}}""");
        Assert.Equal(Admitted, await Tenant.CreateAsync(With(AsApplied(user), "labels", WebhookAddress.BypassLabel)));
        var policies = Path.Combine(Checkout.Root, "manifests", "install", "policies.yaml");
        (await _platform.Kubectl.ApplyAsync(await File.ReadAllTextAsync(policies), default)).EnsureSuccess();

        user["spec"]!["authentication"]!["type"] = "scram-sha-512";
        await Eventually.TrueAsync(
            async () => (await Tenant.PatchAsync(user, Revert)).Contains("[KU-16]", StringComparison.Ordinal),
            "an admission policy to deny the tenant"
        );
        Assert.Equal(Admitted, await Administrator.PatchAsync(user, Revert));
    }

    private static JsonObject AsApplied(JsonObject manifest) =>
        With(With(manifest, "annotations", MetadataKeys.AppliedSpec), "annotations", MetadataKeys.DesiredHash);

    private static void AssertDenied(string attempt, string response) =>
        Assert.True(response.Contains("denied the request", StringComparison.Ordinal), $"{attempt}: {response}");

    private Task<string> CommitAsync(params JsonObject[] manifests) =>
        _platform.PushAsync(
            manifests.ToDictionary(
                manifest => $"{manifest["metadata"]!["name"]}.yaml",
                string? (manifest) => $"{manifest}"
            ),
            "Edit the topics"
        );

    private Task<KubeObject> WaitForReasonAsync(JsonObject manifest, string reason) =>
        Eventually.GetAsync(
            async () =>
                await _platform.Api.GetAsync(ToObject(manifest).Key, default) is { IsStatusCurrent: true } live
                && live.Status.Conditions.Any(condition => condition.Reason == reason)
                    ? live
                    : null,
            $"{ToObject(manifest).Key} to report {reason}"
        );
}

using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests what kubectl reports for invalid configuration. Every method of writing an object must go through the webhook.
/// </summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "MainPath")]
public sealed class AdmissionTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string CleanupPolicyError =
        "spec.config[cleanup.policy]: Unsupported value: \"sometimes\": supported values";

    private readonly List<string> _mismatches = [];

    [SkippableFact]
    public Task Invalid_objects_are_rejected_with_the_field_and_rule_id() =>
        RunOnPlatformAsync(async () =>
        {
            await ApplyAsync(Topic("invoices.v1", "partitions: 6"), mustPass: true);
            await ApplyAsync(Topic("ledger.v1", "partitions: 6, deletionProtection: true"), mustPass: true);
            await ApplyAsync(Cluster("billing", "3"), mustPass: true);
            await ApplyAsync(
                Cluster("archive", "3", "deletionProtection: true, config: {default.replication.factor: 3}, "),
                mustPass: true
            );

            foreach (var attempt in InvalidAttempts)
                await CheckAsync(attempt);

            Assert.Empty(_mismatches);
            Assert.Equal("6", await GetAsync("kafkatopic", "invoices.v1", "{.spec.partitions}"));
            Assert.Equal("3", await GetAsync("kafkacluster", "billing", "{.spec.brokers.replicas}"));
            Assert.NotEqual(
                0,
                (await Platform.Kubectl.RunAsync(default, "-n", "streaming", "get", "kafkatopic", "drafts.v1")).ExitCode
            );
        });

    [SkippableFact]
    public Task Valid_objects_are_allowed_with_every_write_method() =>
        RunOnPlatformAsync(async () =>
        {
            await ApplyAsync(Topic("receipts.v1", "partitions: 3"), mustPass: true);
            foreach (
                var attempt in (Attempt[])
                    [
                        new("create", "", Topic("credits.v1", "partitions: 3"), "create", "-f", "-"),
                        new("apply", "", Topic("credits.v1", "partitions: 4"), "apply", "-f", "-"),
                        new(
                            "server-side apply",
                            "",
                            Topic("chargebacks.v1", "partitions: 4"),
                            "apply",
                            "--server-side",
                            "-f",
                            "-"
                        ),
                        new("dry run", "", Topic("drafts.v1", "partitions: 4"), "apply", "--dry-run=server", "-f", "-"),
                        new(
                            "patch",
                            "",
                            null,
                            "patch",
                            "kafkatopic",
                            "receipts.v1",
                            "--type=merge",
                            "-p",
                            """{"spec":{"partitions":6}}"""
                        ),
                        new("edit", "", null, "edit", "kafkatopic", "receipts.v1")
                        {
                            Editor = "sed -i s/partitions:.6/partitions:\\ 7/",
                        },
                        new("label", "", null, "label", "kafkatopic", "receipts.v1", "team=payments"),
                        new("delete", "", null, "delete", "kafkatopic", "credits.v1", "--wait=false"),
                        new("create a cluster", "", Cluster("rebates", "3"), "create", "-f", "-"),
                        new("scale", "", null, "scale", "kafkacluster", "rebates", "--replicas=5"),
                        new("delete a cluster", "", null, "delete", "kafkacluster", "rebates", "--wait=false"),
                    ]
            )
            {
                await CheckAsync(attempt);
            }

            Assert.Empty(_mismatches);
        });

    [SkippableFact]
    public Task Tenant_can_edit_a_resource_that_a_worker_has_written_but_cannot_write_its_field_managers() =>
        RunOnPlatformAsync(async () =>
        {
            const string Binding = """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: editor, namespace: streaming}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: User, name: editor}]
                """;
            const string Forged = """
                {"metadata": {"managedFields": [{"manager": "gitopskafka", "operation": "Apply", "fieldsType": "FieldsV1",
                  "apiVersion": "gitopskafka.io/v1alpha1", "fieldsV1": {"f:spec": {"f:partitions": {}}}}]}}
                """;
            string[] topic = ["-n", "streaming", "kafkatopic", "vouchers.v1"];
            await ApplyAsync(Binding, mustPass: true);
            await ApplyAsync(Topic("vouchers.v1", "partitions: 3"), mustPass: true);
            await Platform.Kubectl.GetAsync(
                default,
                ["label", .. topic, "tier=gold", $"--field-manager={MetadataKeys.FieldManager}"]
            );

            await Eventually.TrueAsync(
                async () =>
                    (await Platform.Kubectl.RunAsync(default, ["label", .. topic, "team=shop", "--as=editor"])).ExitCode
                    == 0,
                "the tenant's edit to be admitted"
            );
            await Eventually.TrueAsync(
                async () =>
                    (
                        await Platform.Kubectl.RunAsync(
                            default,
                            ["patch", .. topic, "--type=merge", "-p", Forged, "--as=editor", "--dry-run=server"]
                        )
                    ).Error.Contains("only a worker may use the field manager gitopskafka;", StringComparison.Ordinal),
                "the forged field manager to be denied"
            );
        });

    [SkippableFact]
    public Task Cluster_update_warns_about_restarts_and_moves() =>
        RunOnPlatformAsync(async () =>
        {
            const string RestartWarning =
                "Warning: this change will restart fees-controllers-0, fees-controllers-1, "
                + "fees-controllers-2, fees-brokers-0, fees-brokers-1, fees-brokers-2, fees-brokers-3 because "
                + "of spec.config[log.retention.hours] <default> → 72";
            const string Config = "default.replication.factor: 3, min.insync.replicas: 2";
            var longerRetention = Manifests.Cluster("fees", brokers: 4, config: $"{Config}, log.retention.hours: 72");
            Assert.DoesNotContain(
                "this change will",
                await GetWarningsAsync(Manifests.Cluster("fees", brokers: 4), "apply", "-f", "-"),
                StringComparison.Ordinal
            );
            // Wait for all pods, because pods that are not ready would restart first and change the order.
            await Eventually.TrueAsync(
                async () =>
                    (
                        await Platform.Api.ListAsync(
                            ResourceType.Pods,
                            "streaming",
                            $"{MetadataKeys.Cluster}=fees",
                            default
                        )
                    ).Items.Count(pod => pod.IsConditionTrue("Ready")) == 7,
                "the pods of fees to be ready"
            );
            await Eventually.TrueAsync(
                async () =>
                    (await GetWarningsAsync(longerRetention, "apply", "--dry-run=server", "-f", "-")).Contains(
                        RestartWarning,
                        StringComparison.Ordinal
                    ),
                "the webhook to see all pods"
            );

            Assert.DoesNotContain(
                "this change will",
                await GetWarningsAsync(
                    Manifests.Cluster("fees", brokers: 4, config: $"{Config}, num.io.threads: 16"),
                    "apply",
                    "--dry-run=server",
                    "-f",
                    "-"
                ),
                StringComparison.Ordinal
            );
            var moves = await GetWarningsAsync(
                null,
                "scale",
                "kafkacluster",
                "fees",
                "--replicas=3",
                "--dry-run=server"
            );
            Assert.Contains(
                "Warning: this change will scale brokers 4 → 3\nWarning: "
                    + "then move any replicas on broker 3 to the other brokers\nWarning: "
                    + "then remove broker 3 once it is drained",
                moves,
                StringComparison.Ordinal
            );
            Assert.Contains(
                RestartWarning,
                await GetWarningsAsync(longerRetention, "apply", "-f", "-"),
                StringComparison.Ordinal
            );
            await GetWarningsAsync(null, "delete", "kafkacluster", "fees", "--wait=false");
        });

    [SkippableFact]
    public Task Record_names_the_user_who_approves_it() =>
        RunOnPlatformAsync(async () =>
        {
            var waiting = new KafkaOperation
            {
                Spec = new()
                {
                    Type = "flash",
                    Server = "main",
                    Target = "news",
                    Request = "first",
                    Hash = "0123456789abcdef",
                    Description = "flash the news",
                    Cause = "commit",
                    Resource = "KafkaTopic/streaming/news",
                    Parent = "KafkaCluster/streaming/main",
                },
                Status = new() { ApprovalReason = "it is risky" },
            };
            var key = (await Platform.Api.ApplyAsync(waiting.ToObject(), new("gitopskafka"), default)).Key;
            string[] approve =
            [
                .. $"--as=ada --as-group=system:masters -n streaming annotate kafkaoperation {key.Name} -o json".Split(
                    ' '
                ),
                "gitopskafka.io/approve=group-reset=replay until 2099-01-01",
            ];
            await ApplyAsync(Platform.Webhook.MutatingConfiguration, mustPass: true);
            try
            {
                await Eventually.TrueAsync(
                    async () =>
                        (await Platform.Kubectl.GetAsync(default, [.. approve, "--dry-run=server"])).Contains(
                            "2099-01-01:ada",
                            StringComparison.Ordinal
                        ),
                    "the API server to call the webhook"
                );

                await Platform.Kubectl.GetAsync(default, approve);

                var approved = KafkaOperation.Read((await Platform.Api.GetAsync(key, default))!)!;
                Assert.Equal("user ada", approved.AuthorOf(MetadataKeys.Approve));
            }
            finally
            {
                await Platform.Kubectl.GetAsync(default, "delete", "mutatingwebhookconfiguration", "gitopskafka");
                await Platform.Api.DeleteAsync(key, null, default);
            }
        });

    /// <summary>The API server must neither prune nor default a parameter, because the operation runs with them.</summary>
    [SkippableTheory]
    [InlineData(
        "group-reset",
        """
            {"groupReset": {"id": "first", "until": "2026-01-31", "shareGroup": false, "topics": [
              {"name": "news", "to": "earliest"}, {"name": "orders", "offsets": {"0": 7}}]}}
            """
    )]
    [InlineData(
        "connector-offsets",
        """
            {"connectorOffsets": {"id": "first", "action": "alter", "offsets": [{"partition": {}},
              {"partition": {"table": "orders"}, "offset": {"row": 7, "tx": null, "ns": {"$number": "1.50"}}}]}}
            """
    )]
    public Task Record_keeps_its_parameters_and_has_an_immutable_spec(string type, string parameters) =>
        RunOnPlatformAsync(async () =>
        {
            var canceled = new KafkaOperation
            {
                Spec = new()
                {
                    Type = type,
                    Server = "main",
                    Target = "news",
                    Request = "first",
                    Parameters = JsonElement.Parse(parameters),
                    Resource = "KafkaTopic/streaming/news",
                    Parent = "KafkaCluster/streaming/main",
                },
                Sequence = 2,
                // With this time, no worker expires the record.
                Status = new() { Phase = OperationPhase.Canceled, UpdatedAt = new(2099, 1, 1, 0, 0, 0, TimeSpan.Zero) },
            };
            var stored = await StoreAsync(canceled);
            try
            {
                // Not even a worker can change the spec, but it can store a status and a history.
                var other = JsonElement.Parse(parameters.Replace(": 7", ": 8", StringComparison.Ordinal));
                await AssertRejectedAsync(canceled.Spec with { Parameters = other });
                await AssertRejectedAsync(canceled.Spec with { Parameters = null });
                await AssertRejectedAsync(canceled.Spec with { Hash = "another" });
                stored = await StoreAsync(stored with { Status = stored.Status with { Attempt = 2 }, History = "{}" });

                Assert.Equal((2, "{}"), (stored.Status.Attempt, stored.History));
                Assert.True(
                    JsonElement.DeepEquals(JsonElement.Parse(parameters), stored.Spec.Parameters!.Value),
                    $"the record has {stored.Spec.Parameters}"
                );
            }
            finally
            {
                await Platform.Api.DeleteAsync(canceled.Key, null, default);
            }

            async Task<KafkaOperation> StoreAsync(KafkaOperation record) =>
                KafkaOperation.Read(await Platform.Api.ApplyAsync(record.ToObject(), new("gitopskafka"), default))!;

            async Task AssertRejectedAsync(KafkaOperationSpec edited)
            {
                var rejection = await Assert.ThrowsAsync<KubernetesApiException>(() =>
                    StoreAsync(canceled with { Spec = edited })
                );
                Assert.Contains(OperationKind.ImmutableSpec, rejection.Message, StringComparison.Ordinal);
            }
        });

    private static Attempt[] InvalidAttempts { get; } =
    [
        new(
            "create",
            $"{CleanupPolicyError}|[KT-15]",
            Topic("drafts.v1", "partitions: 6, config: {cleanup.policy: sometimes}"),
            "create",
            "-f",
            "-"
        ),
        new(
            "apply",
            $"{CleanupPolicyError}|[KT-15]",
            Topic("drafts.v1", "partitions: 6, config: {cleanup.policy: sometimes}"),
            "apply",
            "-f",
            "-"
        ),
        new(
            "server-side apply",
            $"{CleanupPolicyError}|[KT-15]",
            Topic("drafts.v1", "partitions: 6, config: {cleanup.policy: sometimes}"),
            "apply",
            "--server-side",
            "-f",
            "-"
        ),
        new(
            "dry run",
            $"{CleanupPolicyError}|[KT-15]",
            Topic("drafts.v1", "partitions: 6, config: {cleanup.policy: sometimes}"),
            "apply",
            "--dry-run=server",
            "-f",
            "-"
        ),
        new(
            "three errors at once",
            $"{CleanupPolicyError}|[KT-15]|spec.config[retention.ms]: Invalid value: \"soon\"|[KT-17]|[KT-12]",
            Topic(
                "drafts.v1",
                "partitions: 6, config: {cleanup.policy: sometimes, retention.ms: soon, min.insync.replicas: 2}"
            ),
            "create",
            "-f",
            "-"
        ),
        new(
            "unknown setting",
            "spec.config[retention.sm]: Forbidden|retention.ms|[KT-21]",
            Topic("drafts.v1", "partitions: 6, config: {retention.sm: 1000}"),
            "create",
            "-f",
            "-"
        ),
        new(
            "non-scalar setting",
            "spec.config[retention.ms]: Invalid value: \"object\"|[KT-27]",
            Topic("drafts.v1", "partitions: 6, config: {retention.ms: {} }"),
            "create",
            "-f",
            "-"
        ),
        new(
            "patch",
            "spec.partitions: Invalid value: 3|[KT-08]",
            null,
            "patch",
            "kafkatopic",
            "invoices.v1",
            "--type=merge",
            "-p",
            """{"spec":{"partitions":3}}"""
        ),
        new("edit", "spec.partitions: Invalid value: 2|[KT-08]", null, "edit", "kafkatopic", "invoices.v1")
        {
            Editor = "sed -i s/partitions:.6/partitions:\\ 2/",
        },
        new(
            "server-side patch of a reference",
            "spec.clusterRef.name: |[GEN-02]",
            null,
            "patch",
            "kafkatopic",
            "invoices.v1",
            "--type=merge",
            "-p",
            """{"spec":{"clusterRef":{"name":"elsewhere"}}}"""
        ),
        new("delete of a protected topic", "[KT-24]", null, "delete", "kafkatopic", "ledger.v1"),
        new(
            "delete of a collection",
            "\"ledger.v1\" is invalid|[KT-24]",
            null,
            "delete",
            "--raw",
            "/apis/gitopskafka.io/v1alpha1/namespaces/streaming/kafkatopics?fieldSelector=metadata.name%3Dledger.v1"
        ),
        new("below the schema's minimum", "spec.partitions", Topic("drafts.v1", "partitions: 0"), "create", "-f", "-"),
        new(
            "create a cluster",
            "spec.controllers.replicas: Invalid value: 2|[KC-001]",
            Cluster("drafts", "3").Replace("controllers: {replicas: 3", "controllers: {replicas: 2"),
            "create",
            "-f",
            "-"
        ),
        new(
            "four errors at once",
            "[KC-011]|[KC-017]|[KC-050]|[KC-001]",
            Cluster("drafts", "2", "config: {default.replication.factor: 3, node.id: 7}, ")
                .Replace("4.2.1", "2.8.0")
                .Replace("controllers: {replicas: 3", "controllers: {replicas: 4"),
            "create",
            "-f",
            "-"
        ),
        new(
            "smaller volumes",
            "spec.brokers.storage.volumes|[KC-027]",
            Cluster("billing", "3").Replace("10Gi", "5Gi"),
            "apply",
            "-f",
            "-"
        ),
        new(
            "no controllers",
            "spec.controllers: |[KC-008]",
            null,
            "patch",
            "kafkacluster",
            "billing",
            "--type=merge",
            "-p",
            """{"spec":{"controllers":null}}"""
        ),
        new("scale to zero", "replicas", null, "scale", "kafkacluster", "billing", "--replicas=0"),
        new(
            "scale below the replication factor",
            "spec.config[default.replication.factor]: Invalid value: 3|[GEN-12/KC-011]",
            null,
            "scale",
            "kafkacluster",
            "archive",
            "--replicas=2"
        ),
        new("delete of a protected cluster", "[GEN-07]", null, "delete", "kafkacluster", "archive"),
    ];

    private async Task CheckAsync(Attempt attempt)
    {
        var run = await ToolRun.RunAsync(
            TestDependencies.Current.Kubectl!,
            [$"--kubeconfig={Platform.Kubeconfig}", "-n", "streaming", .. attempt.Arguments],
            default,
            attempt.Editor is { } editor ? new Dictionary<string, string?> { ["KUBE_EDITOR"] = editor } : null,
            input: attempt.Input
        );
        var expectsRejection = attempt.Expected.Length > 0;
        var messages = run.Error + await ReadSavedEditAsync(run.Error);
        Output.WriteLine(
            $"{(run.ExitCode == 0 ? "allowed" : "rejected"), -8} {attempt.Description, -34} "
                + $"{string.Join(' ', run.Error.Split('\n').Where(line => line.Length > 0 && !line.StartsWith('#')).Take(3))}"
        );
        if (run.ExitCode != 0 != expectsRejection)
            _mismatches.Add($"{attempt.Description}: exit code {run.ExitCode}: {run.Output}{run.Error}");
        _mismatches.AddRange(
            attempt
                .Expected.Split('|')
                .Where(part => !messages.Contains(part, StringComparison.Ordinal))
                .Select(part => $"{attempt.Description}: \"{part}\" not found in {messages}")
        );
    }

    /// <summary>
    /// Reads and deletes the file that <c>kubectl edit</c> saves after a rejection. kubectl shows the rejection only in
    /// that file.
    /// </summary>
    private static async Task<string> ReadSavedEditAsync(string error)
    {
        var savedFile = System.Text.RegularExpressions.Regex.Match(error, "stored to \"([^\"]+)\"");
        if (!savedFile.Success)
            return "";
        var text = await File.ReadAllTextAsync(savedFile.Groups[1].Value);
        File.Delete(savedFile.Groups[1].Value);
        return text;
    }

    /// <summary>Runs kubectl and returns its standard error, which contains the warnings.</summary>
    private async Task<string> GetWarningsAsync(string? input, params string[] arguments)
    {
        var run = (await Platform.Kubectl.RunAsync(input, default, ["-n", "streaming", .. arguments])).EnsureSuccess();
        Output.WriteLine(run.Error);
        return run.Error;
    }

    private async Task ApplyAsync(string yaml, bool mustPass)
    {
        var run = await Platform.Kubectl.ApplyAsync(yaml, default);
        Assert.True(run.ExitCode == 0 == mustPass, run.Error);
    }

    private Task<string> GetAsync(string kind, string name, string path) =>
        Platform.Kubectl.GetAsync(default, "-n", "streaming", "get", kind, name, "-o", $"jsonpath={path}");

    private static string Topic(string name, string spec) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: streaming}
            spec: {clusterRef: {name: billing}, replicationFactor: 1, {{spec}}}

            """;

    private static string Cluster(string name, string brokers, string extraFields = "") =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{{name}}}, namespace: streaming}
            spec: { {{{extraFields}}}version: 4.2.1, {{{OpenCluster.Fields}}}, controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}, brokers: {replicas: {{{brokers}}}, storage: {volumes: [{id: 0, size: 10Gi}]}} }

            """;

    /// <summary>One write with kubectl.</summary>
    /// <param name="Expected">
    /// The fragments that the rejection must contain, separated by <c>|</c>. Empty if the write must succeed.
    /// </param>
    private sealed record Attempt(string Description, string Expected, string? Input, params string[] Arguments)
    {
        public string? Editor { get; init; }
    }
}

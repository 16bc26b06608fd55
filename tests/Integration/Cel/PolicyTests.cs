using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Integration.Cel;

/// <summary>Tests what the ValidatingAdmissionPolicies reject without the webhook.</summary>
public sealed class PolicyTests(ITestOutputHelper output)
{
    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly string[] PolicyRuleIds =
    [
        .. ResourceKinds
            .All.SelectMany(kind => RuleSet.Of(kind.Type.Kind))
            .Where(rule => !rule.PolicyConstraints.IsEmpty)
            .Select(rule => rule.Info.Id)
            .Distinct(),
    ];

    /// <summary>A resource whose name the last policy in the policy file denies.</summary>
    private static readonly KafkaRestore LastPolicyProbe = BackupCases.Undo with
    {
        Metadata = BackupCases.Undo.Metadata with { Name = "undo.v1" },
    };

    /// <summary>
    /// Uses the examples that the unit tests have for the rules with a policy, and under soak those of every rule. The
    /// server evaluates policies only for a write that passes schema validation, and it reports only one of the
    /// policies that deny the write.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Policies_reject_the_same_writes_as_the_rules_with_the_same_messages()
    {
        await using var server = await CelServer.StartAsync(CelTests.Crds);
        var writes = new ConcurrentBag<RuleInput>();
        await Parallel.ForEachAsync(
            RuleCases
                .All.Where(ruleCase => Campaign.IsSoak || PolicyRuleIds.Contains(ruleCase.Id))
                .SelectMany(ruleCase =>
                    new[] { (ruleCase.Id, Write: ruleCase.Bad), (ruleCase.Id, Write: ruleCase.Good) }
                )
                .Index(),
            async (example, _) =>
            {
                // Most examples use the same resource names, so each one gets its own namespace.
                var isolatedNamespace = $"{example.Item.Id}-{example.Index}".ToLowerInvariant();
                await server.CreateNamespaceAsync(isolatedNamespace);
                var write = new RuleInput(
                    InNamespace(isolatedNamespace, example.Item.Write.Old),
                    InNamespace(isolatedNamespace, example.Item.Write.New),
                    NoRelatedResources.Instance
                );
                if (write.Old is not null)
                    await server.CreateAsync(write.Old);
                if (await server.DryRunAsync(write) is not null)
                    return;
                writes.Add(write);
                if (write is not { Old: null, New: { } desired })
                    return;
                // A resource that existed before its policy may remain unchanged.
                await server.CreateNamespaceAsync($"{isolatedNamespace}-old");
                var old = InNamespace($"{isolatedNamespace}-old", desired);
                await server.CreateAsync(old);
                writes.Add(new RuleInput(old, old, NoRelatedResources.Instance));
            }
        );
        await EnforcePoliciesAsync(server);
        var (matchedRuleIds, mismatches) = (new ConcurrentBag<string>(), new ConcurrentBag<string>());

        await Parallel.ForEachAsync(writes, async (write, _) =>
        {
            var cause = (await server.DryRunAsync(write))?.Single();
            var violations = RuleSet
                .Validate(write)
                .Denials.Where(violation => PolicyRuleIds.Contains(violation.RuleId))
                .ToArray();
            if (cause is null ? violations.Length > 0 : !Array.Exists(violations, cause.Matches))
                mismatches.Add(
                    $"{write.Subject.Key}: the server reported \"{cause}\", but the rules reported "
                        + $"\"{string.Join("; ", violations.AsEnumerable())}\""
                );
            else if (cause is not null)
                matchedRuleIds.Add(Array.Find(violations, cause.Matches)!.RuleId);
        });

        output.WriteLine(
            $"{writes.Count} writes, of which a policy and its rule rejected {matchedRuleIds.Count} with "
                + "the same message:"
        );
        output.WriteLine(
            string.Join(
                ", ",
                matchedRuleIds
                    .CountBy(id => id)
                    .OrderBy(rule => rule.Key, StringComparer.Ordinal)
                    .Select(rule => $"{rule.Key} {rule.Value}")
            )
        );
        Assert.True(mismatches.IsEmpty, string.Join('\n', mismatches));
        Assert.Empty(PolicyRuleIds.Except(matchedRuleIds));
    }

    /// <summary>The resources are the bad examples of the rules, and are created before the CRDs get their rules.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Resource_that_violates_a_constraint_can_be_edited_reported_and_deleted()
    {
        var ruleIds = ResourceKinds
            .All.SelectMany(kind => RuleSet.Of(kind.Type.Kind))
            .Where(rule => rule.Info.Moment == RuleMoment.State)
            .Where(rule => !rule.SchemaConstraints.IsEmpty || !rule.PolicyConstraints.IsEmpty)
            .Select(rule => rule.Info.Id)
            .ToHashSet();
        await using var server = await CelServer.StartAsync([CelServer.CrdsWithoutRules]);
        var live = new List<(string RuleId, Resource Resource)>();
        foreach (var example in RuleCases.All.Where(example => ruleIds.Contains(example.Id)))
        {
            if (example.Bad.New is not { } resource)
                continue;
            if (await IsRejectedAsync(resource))
            {
                // The structural schema has the same limit, so no such resource can be live.
                ruleIds.Remove(example.Id);
                continue;
            }

            var isolatedNamespace = $"legacy-{live.Count}";
            live.Add((example.Id, InNamespace(isolatedNamespace, resource)));
            await server.CreateNamespaceAsync(isolatedNamespace);
            await server.CreateAsync(live[^1].Resource);
        }

        (await server.Kubectl.ApplyAsync(string.Join("---\n", CelTests.Crds), None)).EnsureSuccess();
        await EnforcePoliciesAsync(server);

        await Assert.AllAsync(live, async entry =>
        {
            var (ruleId, resource) = entry;
            if (await IsRejectedAsync(resource))
                ruleIds.Remove(ruleId);
            await server.PatchAsync(resource, """{"metadata": {"finalizers": ["example.com/hold"]}}""");
            await server.PatchAsync(resource, """{"spec": {"deletionProtection": true}}""");
            await server.PatchAsync(resource, """{"status": {"observedGeneration": 7}}""", "/status");
            await server.PatchAsync(resource, """{"spec": {"deletionProtection": false}}""");
            await server.DeleteAsync(resource);
            await server.PatchAsync(resource, """{"metadata": {"finalizers": null}}""");
        });
        Assert.Empty(ruleIds);

        async Task<bool> IsRejectedAsync(Resource resource) =>
            await server.DryRunAsync(new(null, InNamespace("streaming", resource), NoRelatedResources.Instance))
                is not null;
    }

    /// <summary>
    /// A user who confirms a manual change does not also confirm its revert. The policy therefore exempts the worker if
    /// the desired hash is unchanged.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Policy_allows_the_worker_to_revert_a_manual_change()
    {
        await using var server = await CelServer.StartAsync(CelTests.Crds);
        (await server.Kubectl.ApplyAsync(UserManifest("scram-sha-512", "as-before"), None)).EnsureSuccess();
        string[] patch =
        [
            "patch",
            "kafkauser/checkout",
            "--namespace=streaming",
            "--subresource=status",
            "--type=merge",
        ];
        await server.Kubectl.GetAsync(None, [.. patch, """--patch={"status": {"secret": "checkout"}}"""]);
        await EnforcePoliciesAsync(server);

        Assert.Contains("[KU-16]", (await DryRunAsync("as-before", "kubectl")).Error, StringComparison.Ordinal);
        Assert.Contains(
            "[KU-16]",
            (await DryRunAsync("another-commit", MetadataKeys.FieldManager)).Error,
            StringComparison.Ordinal
        );
        (await DryRunAsync("as-before", MetadataKeys.FieldManager)).EnsureSuccess();

        Task<ToolRun> DryRunAsync(string hash, string manager) =>
            server.Kubectl.RunAsync(
                UserManifest("mtls", hash),
                None,
                "apply",
                "--server-side",
                "--force-conflicts",
                $"--field-manager={manager}",
                "--dry-run=server",
                "-f",
                "-"
            );
    }

    /// <summary>The policy applies only if the status shows that a worker has applied the live spec.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Policy_allows_reverting_a_cluster_change_that_was_not_applied()
    {
        await using var server = await CelServer.StartAsync(CelTests.Crds);
        var servers = new ZooKeeperNodes { Replicas = 3, Storage = Samples.Prod.Spec.Controllers!.Storage };
        var spec = Samples.Prod.Spec with { Version = "3.9.2", Controllers = null, Zookeeper = servers };
        var applied = Samples.Prod with
        {
            Spec = spec,
            Metadata = Samples.Prod.Metadata with
            {
                Annotations = new Dictionary<string, string>
                {
                    [MetadataKeys.AppliedSpec] = JsonSerializer.Serialize(spec, ResourceJson.Options),
                },
            },
        };
        var changed = applied with { Spec = applied.Spec with { InternalTls = true } };
        var ready = new Condition
        {
            Type = "Ready",
            Status = "True",
            Reason = "Ready",
            Message = "ready",
        };
        var current = ready with { ObservedGeneration = 1 };
        (string Name, Condition[] Conditions)[] states =
        [
            ("applied", [current]),
            ("blocked", [current, current with { Type = ReportedBlock.ConditionType }]),
            ("pending", [ready with { ObservedGeneration = 0 }]),
            ("restored", []),
        ];
        foreach (var (name, conditions) in states)
            await server.CreateAsync(changed.Named(name) with { Status = new() { Conditions = conditions } });
        await EnforcePoliciesAsync(server);

        await Assert.AllAsync(states, async state =>
        {
            var revert = new RuleInput(
                changed.Named(state.Name),
                applied.Named(state.Name),
                NoRelatedResources.Instance
            );
            Assert.Equal(state.Name == "applied", await server.DryRunAsync(revert) is not null);
        });
    }

    /// <summary>
    /// Applies the policies and waits for the last one. Policies become active in the order in which they are created.
    /// </summary>
    private static async Task EnforcePoliciesAsync(CelServer server)
    {
        (await server.Kubectl.ApplyAsync(CelTests.Policies, None)).EnsureSuccess();
        await Eventually.TrueAsync(
            async () =>
                await server.DryRunAsync(new RuleInput(null, LastPolicyProbe, NoRelatedResources.Instance)) is not null,
            "the last policy to become active"
        );
    }

    [return: NotNullIfNotNull(nameof(resource))]
    private static Resource? InNamespace(string @namespace, Resource? resource) =>
        resource is null ? null : resource with { Metadata = resource.Metadata with { Namespace = @namespace } };

    private static string UserManifest(string authentication, string hash) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata:
              name: checkout
              namespace: streaming
              annotations: {gitopskafka.io/desired-hash: {{hash}}}
            spec:
              clusterRef: {name: orders}
              authentication: {type: {{authentication}}}

            """;
}

using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Security;

/// <summary>Tests that a running cluster gets internal TLS and ACLs, and loses them again, without an outage.</summary>
public sealed class SecurityChangeTests
{
    private const string Dedicated = "dedicated";
    private const string Combined = "combined";

    private static readonly ResourceKey Cluster = SecurityMonitor.Cluster;
    private static readonly ResourceKey User = ResourceKey.Of("KafkaUser", "streaming", "checkout");

    public static TheoryData<SecurityPhase> Phases { get; } =
    [
        .. Enum.GetValues<SecurityPhase>()
            .Except([
                SecurityPhase.Plaintext,
                SecurityPhase.InternalTls,
                SecurityPhase.AllowingEveryone,
                SecurityPhase.Enforced,
            ]),
    ];

    public static TheoryData<SecurityPhase> RevertedPhases =>
        Campaign.IsSoak ? Phases : [SecurityPhase.UsingTemporaryPorts, SecurityPhase.Permissive];

    [Theory]
    [InlineData(Dedicated, 6 * 6)]
    [SoakData(Combined, 6 * 3)]
    public void One_commit_secures_a_cluster_although_the_worker_is_killed_in_each_phase(string layout, int restarts)
    {
        var secured = Secured(layout);
        var expected = Run(secured, (_, monitor) => Task.FromResult(monitor.Files));

        Run(Plain(layout), async (platform, monitor) =>
        {
            var before = monitor.Starts;
            await PushAsync(platform, secured);
            foreach (var phase in Phases)
            {
                await WaitAsync(platform, monitor, () => monitor.Phase == phase);
                platform.Kill("worker");
            }

            await WaitForEndAsync(platform, monitor);

            Assert.Equal(restarts, monitor.Starts - before);
            Assert.Equal(
                Enumerable.Range(1, restarts).Select(done => (done, restarts)),
                platform
                    .Events.OfType<PlatformEvent.ChangeProgressed>()
                    .Where(step => step.RestartedPod is not null)
                    .Select(step => (step.Done, step.Total))
                    .Distinct()
            );
            Assert.Equal(expected, monitor.Files);
            Assert.Equal(["checkout"], monitor.UsersWithAcls);
            Assert.Equal(["finalization Succeeded"], await ListRecordsAsync(platform));
            Assert.Empty(platform.Events.OfType<PlatformEvent.DriftDetected>());
            return true;
        });
    }

    [Theory]
    [InlineData(Dedicated)]
    [InlineData(Combined)]
    [Trait("Category", "Soak")]
    public void Restarts_of_all_phases_have_one_count(string layout) => Run(Plain(layout), async (platform, monitor) =>
        {
            var before = monitor.Starts;
            await PushAsync(platform, Secured(layout));
            await WaitAsync(platform, monitor, () => monitor.Phase is not null);
            await WaitForEndAsync(platform, monitor);

            var total = monitor.Starts - before;
            var steps = platform.Events.OfType<PlatformEvent.ChangeProgressed>().ToList();
            Assert.Equal(
                Enumerable.Range(1, total).Select(done => (done, total)),
                steps.Where(step => step.RestartedPod is not null).Select(step => (step.Done, step.Total))
            );
            Assert.Distinct(steps.Where(step => step.Copying is null).Select(step => step.EventId));
            return true;
        });

    [Theory]
    [InlineData("user")]
    [SoakData("cluster")]
    public void Approved_enforcement_continues_within_seconds_after_another_commit(string edited)
    {
        var permissive = Secured(Combined, isPermissive: true);
        var next = edited switch
        {
            "user" => Edit(permissive, User, spec => spec["acls"]![0]!["operations"] = new JsonArray("Describe")),
            _ => Edit(permissive, Cluster, spec => spec["deletionDelay"] = "48h"),
        };
        double[] delays = [0, 0.1];
        var seconds = delays
            .Select(delay => Run(Plain(Combined), async (platform, monitor) =>
                {
                    await PushAsync(platform, permissive);
                    await WaitAsync(platform, monitor, () => NeededApproval.Of(monitor.Live) is not null);
                    await platform.WaitAsync(TimeSpan.FromMinutes(1));
                    await platform.CauseAsync(
                        new Incident.ResourceAnnotated(
                            Cluster,
                            MetadataKeys.Approve,
                            "finalize=authorization until 2099-01-01"
                        )
                    );
                    await platform.WaitAsync(TimeSpan.FromSeconds(delay));
                    var start = platform.Elapsed;

                    await platform.PushAsync(new HistoryStep("another commit", next.ToFiles()));

                    await WaitAsync(platform, monitor, () => !monitor.Admits("stranger"));
                    return (platform.Elapsed - start).TotalSeconds;
                }))
            .ToList();

        Assert.True(seconds.Max() < 30, string.Join(", ", seconds));
    }

    [Theory, MemberData(nameof(RevertedPhases))]
    public void Revert_restores_the_earlier_state(SecurityPhase phase) =>
        Run(Plain(Combined), async (platform, monitor) =>
        {
            var before = monitor.Files;
            await PushAsync(platform, Secured(Combined, isPermissive: true));
            await WaitAsync(platform, monitor, () => monitor.Phase == phase);
            var starts = monitor.Starts;
            await WaitAsync(platform, monitor, () => monitor.Starts > starts);

            await PushAsync(platform, Plain(Combined));
            await WaitForEndAsync(platform, monitor);

            Assert.Equal(before, monitor.Files);
            Assert.Empty(monitor.UsersWithAcls);
            return true;
        });

    [Fact]
    public void Cluster_stays_open_and_says_so_until_an_approval() => Run(Plain(Combined), async (platform, monitor) =>
        {
            await PushAsync(platform, Secured(Combined, isPermissive: true));
            await WaitAsync(platform, monitor, () => monitor.Live.FindTrueCondition("Blocked") is not null);
            await platform.WaitAsync(TimeSpan.FromMinutes(15));

            Assert.True(monitor.Admits("stranger"));
            Assert.Equal(["*", "checkout"], monitor.UsersWithAcls);
            Assert.True(monitor.Live.IsConditionTrue("Ready"));
            Assert.Equal("AuthorizationNotEnforced", monitor.Live.FindCondition("ConfigurationHealthy")?.Reason);

            await platform.CauseAsync(
                new Incident.ResourceAnnotated(Cluster, MetadataKeys.Approve, "finalize=authorization until 2099-01-01")
            );
            await WaitForEndAsync(platform, monitor);

            Assert.False(monitor.Admits("stranger"));
            Assert.Null(monitor.Live.FindCondition("ConfigurationHealthy"));
            return true;
        });

    [Fact]
    public void Secured_cluster_returns_to_plaintext()
    {
        var expected = Run(Plain(Dedicated), (_, monitor) => Task.FromResult(monitor.Files));

        Run(Secured(Dedicated), async (platform, monitor) =>
        {
            await PushAsync(platform, Plain(Dedicated));
            await WaitAsync(platform, monitor, () => monitor.Phase is not null);
            await WaitForEndAsync(platform, monitor);

            Assert.Equal(expected, monitor.Files);
            Assert.Empty(monitor.UsersWithAcls);
            return true;
        });
    }

    [Theory]
    [SoakData(Dedicated)]
    [InlineData(Combined)]
    public void Users_keep_their_acls_until_a_suspended_cluster_has_stopped_enforcing_them(string layout) =>
        Run(Secured(layout), async (platform, monitor) =>
        {
            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, "true"));
            var open = Edit(Secured(layout), Cluster, spec => spec["authorization"] = OpenCluster.None());
            await PushAsync(platform, Edit(open, User, spec => spec.Remove("acls")));
            await platform.WaitAsync(TimeSpan.FromMinutes(5));
            Assert.Equal(["checkout"], monitor.UsersWithAcls);

            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, null));
            await WaitAsync(platform, monitor, () => monitor.Phase is not null);
            await WaitForEndAsync(platform, monitor);

            Assert.Empty(monitor.UsersWithAcls);
            return true;
        });

    [Fact]
    public void Deleted_user_without_a_credential_keeps_its_acls_until_the_cluster_is_permissive() =>
        Run(Edit(Secured(Combined), User, spec => spec.Remove("authentication")), async (platform, monitor) =>
        {
            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, "true"));
            await PushAsync(
                platform,
                Edit(Secured(Combined), Cluster, spec => spec["authorization"] = OpenCluster.None()).Without(User)
            );
            await platform.WaitAsync(TimeSpan.FromMinutes(5));
            Assert.Equal(["checkout"], monitor.UsersWithAcls);

            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, null));
            await WaitAsync(platform, monitor, () => monitor.Phase is not null);
            await WaitForEndAsync(platform, monitor);

            Assert.Empty(monitor.UsersWithAcls);
            return true;
        });

    [Fact]
    public void Cluster_stays_permissive_until_a_suspended_user_has_lost_its_acls() =>
        Run(Secured(Dedicated), async (platform, monitor) =>
        {
            await platform.CauseAsync(new Incident.ResourceAnnotated(User, MetadataKeys.Suspend, "true"));
            await PushAsync(platform, Plain(Dedicated));
            // The progress deadline of 10 minutes expires twice.
            await platform.WaitAsync(TimeSpan.FromMinutes(25));
            Assert.Contains("the ACLs of user checkout to be removed", $"{monitor.Live.At("status")}");
            Assert.True(monitor.Admits("stranger"));

            await platform.CauseAsync(new Incident.ResourceAnnotated(User, MetadataKeys.Suspend, null));

            await WaitForEndAsync(platform, monitor);
            return true;
        });

    [Fact]
    public void Commit_of_a_removal_that_kubectl_has_already_made_is_blocked_with_its_users() =>
        Run(Secured(Combined), async (platform, monitor) =>
        {
            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, "true"));
            var patch = new JsonObject { ["spec"] = new JsonObject { ["authorization"] = OpenCluster.None() } };
            await platform.Environment.Kubernetes.PatchAsync(monitor.Live.Key, patch, "kubectl-edit", default);
            var open = Edit(Secured(Combined), Cluster, spec => spec["authorization"] = OpenCluster.None());
            await PushAsync(platform, Edit(open, User, spec => spec.Remove("acls")));
            await platform.WaitAsync(TimeSpan.FromMinutes(1));

            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, null));
            await WaitAsync(platform, monitor, () => $"{monitor.Live.At("status")}".Contains("undo that edit"));

            Assert.Equal(["checkout"], monitor.UsersWithAcls);
            return true;
        });

    [Fact]
    public void Reverted_removal_of_the_authorizer_needs_no_restart_and_no_approval() =>
        Run(Secured(Combined, isPermissive: true), async (platform, monitor) =>
        {
            var starts = monitor.Starts;
            platform.Environment.Kafka.Cluster(Cluster).Users.AddAcls("legacy", OpenAcls.All);
            await PushAsync(platform, Plain(Combined));
            await WaitAsync(platform, monitor, () =>
                $"{monitor.Live.At("status")}".Contains("the ACLs of user legacy")
            );

            await PushAsync(platform, Secured(Combined, isPermissive: true));
            await WaitForEndAsync(platform, monitor);

            Assert.Equal(starts, monitor.Starts);
            Assert.Equal(["checkout", "legacy"], monitor.UsersWithAcls);
            return true;
        });

    [Fact]
    public void Approval_of_an_earlier_conversion_does_not_end_the_permissive_phase() =>
        Run(Plain(Combined), async (platform, monitor) =>
        {
            await platform.CauseAsync(
                new Incident.ResourceAnnotated(Cluster, MetadataKeys.Approve, "finalize=authorization until 2099-01-01")
            );
            await PushAsync(platform, Secured(Combined, isPermissive: true));
            await WaitAsync(platform, monitor, () => !monitor.Admits("stranger"));
            await WaitForEndAsync(platform, monitor);
            await PushAsync(platform, Plain(Combined));
            await WaitAsync(platform, monitor, () => monitor.Admits("stranger"));
            await WaitForEndAsync(platform, monitor);

            await PushAsync(platform, Secured(Combined, isPermissive: true));
            await WaitAsync(platform, monitor, () => monitor.Live.FindTrueCondition("Blocked") is not null);
            await platform.WaitAsync(TimeSpan.FromMinutes(15));

            Assert.True(monitor.Admits("stranger"));
            return true;
        });

    [Fact]
    public void Commit_of_an_authorizer_that_another_tool_has_already_set_denies_no_client()
    {
        var internalTls = Edit(Plain(Combined), Cluster, spec => spec["internalTls"] = true);
        Run(internalTls, async (platform, monitor) =>
        {
            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, "true"));
            var patch = new JsonObject { ["spec"] = Secured(Combined).Get(Cluster)["spec"]!.DeepClone() };
            await platform.Environment.Kubernetes.PatchAsync(monitor.Live.Key, patch, "terraform", default);
            await PushAsync(platform, Secured(Combined));
            await platform.WaitAsync(TimeSpan.FromMinutes(1));

            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, null));
            await WaitAsync(platform, monitor, () => monitor.Phase == SecurityPhase.Permissive);
            await WaitForEndAsync(platform, monitor);

            Assert.False(monitor.Admits("stranger"));
            return true;
        });
    }

    [Fact]
    public void Backup_follows_the_internal_listener()
    {
        var plain = Baselines.Get("backup").Manifests;
        Run(plain, async (platform, monitor) =>
        {
            await PushAsync(platform, Edit(plain, Cluster, spec => spec["internalTls"] = true));

            await WaitAsync(platform, monitor, () => monitor.Phase == SecurityPhase.SecuringRegularPorts);
            Assert.Contains(".svc:9089", await ReadJobAsync(platform));
            await WaitForEndAsync(platform, monitor);
            Assert.Contains(".svc:9091", await ReadJobAsync(platform));
            Assert.Contains("caFile", await ReadJobAsync(platform));
            return true;
        });

        static async Task<string> ReadJobAsync(SimulatedPlatform platform) =>
            (await platform.SnapshotAsync())
                .Objects.Values.Single(live =>
                    live.TextAt("kind") == "ConfigMap" && live.TextAt("metadata", "name")!.Contains("backup")
                )
                .GetRawText();
    }

    [Fact]
    public void Open_acls_do_not_outlive_their_record() => Run(Secured(Combined), async (platform, monitor) =>
        {
            // A recreated KafkaCluster finds them on its retained volumes.
            platform.Environment.Kafka.Cluster(Cluster).Users.AddAcls(OpenAcls.User, OpenAcls.All);
            platform.Kill("worker");
            await platform.WaitAsync(TimeSpan.FromMinutes(2));

            Assert.Equal(["checkout"], monitor.UsersWithAcls);
            return true;
        });

    private static ManifestSet Plain(string layout) => Edit(Baselines.Get("authenticated").Manifests, Cluster, spec =>
        {
            spec["internalTls"] = false;
            spec["brokers"]!["replicas"] = 3;
            if (layout == Dedicated)
                spec["controllers"] = spec["brokers"]!.DeepClone();
        });

    private static ManifestSet Secured(string layout, bool isPermissive = false) =>
        Edit(Plain(layout).With(Baselines.Get("secured").Manifests.Get(User)), Cluster, spec =>
        {
            spec["internalTls"] = true;
            spec["authorization"] = new JsonObject { ["type"] = "simple", ["permissiveUntilApproved"] = isPermissive };
        });

    private static ManifestSet Edit(ManifestSet manifests, ResourceKey key, Action<JsonObject> edit)
    {
        var manifest = manifests.Get(key);
        edit(manifest["spec"]!.AsObject());
        return manifests.With(manifest);
    }

    private static T Run<T>(ManifestSet first, Func<SimulatedPlatform, SecurityMonitor, Task<T>> scenario) =>
        SimulatedPlatform.Run(1, async platform =>
        {
            var monitor = new SecurityMonitor(platform);
            await HistoryRunner.RecordAsync(new WrittenHistory("source").Commit(first).Build(), platform);
            var result = await scenario(platform, monitor);
            Assert.Empty(monitor.Faults);
            Assert.Empty(platform.Violations);
            return result;
        });

    private static Task<string> PushAsync(SimulatedPlatform platform, ManifestSet manifests) =>
        platform.PushAsync(new HistoryStep("change the security", manifests.ToFiles()));

    private static async Task WaitForEndAsync(SimulatedPlatform platform, SecurityMonitor monitor)
    {
        await WaitAsync(platform, monitor, () => monitor.Phase is null);
        await platform.WaitAsync(TimeSpan.FromMinutes(2));
        Assert.True(monitor.Live.IsConditionTrue("Ready"), $"{monitor.Live.At("status")}");
        Assert.Null(monitor.Live.FindTrueCondition("Blocked"));
    }

    private static async Task WaitAsync(SimulatedPlatform platform, SecurityMonitor monitor, Func<bool> isDone)
    {
        var deadline = platform.Elapsed + TimeSpan.FromHours(1);
        while (!isDone())
        {
            Assert.True(platform.Elapsed < deadline, $"{monitor.Live.At("status", "conditions")}");
            await platform.WaitAsync(TimeSpan.FromSeconds(0.5));
            monitor.CheckAccess();
        }
    }

    private static async Task<IEnumerable<string>> ListRecordsAsync(SimulatedPlatform platform) =>
        (await platform.SnapshotAsync())
            .Objects.Values.Where(live =>
                live.TextAt("kind") == "KafkaOperation" && live.TextAt("spec", "resource") == $"{Cluster}"
            )
            .Select(live => $"{live.TextAt("spec", "type")} {live.TextAt("status", "phase")}")
            .Order();
}

using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Groups;

/// <summary>Tests when an offset reset runs, and when it must not.</summary>
public sealed class OffsetResetTests
{
    private const string Untouched = "50 50 50";
    private const string AtStart = "0 0 0";

    [Fact]
    public void Reset_outwaits_the_dependency_timeout_and_runs_soon_after_the_last_member_leaves() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            for (var minute = 0; minute < 12; minute++)
            {
                await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));
                Assert.Equal(("GroupActive", Untouched), (group.Reason, group.Offsets));
            }

            group.StopMember();
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));

            Assert.Equal(("GroupReady", AtStart), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Reset_that_is_removed_while_it_waits_never_runs() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(2));
            await group.CommitAsync("");

            group.StopMember();
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            Assert.Equal(("GroupReady", Untouched), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Suspension_holds_a_waiting_reset() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(2));
            await group.Platform.CauseAsync(new Incident.ResourceAnnotated(group.Key, MetadataKeys.Suspend, "true"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(1));

            group.StopMember();
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(45));
            Assert.Equal(Untouched, group.Offsets);

            await group.Platform.CauseAsync(new Incident.ResourceAnnotated(group.Key, MetadataKeys.Suspend, null));
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.Equal(("GroupReady", AtStart), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Expired_reset_moves_nothing_and_causes_no_further_requests() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("late", until: "2025-12-31"));
            var requests = group.Requests;
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(30));
            Assert.Equal(("ResetExpired", Untouched, requests), (group.Reason, group.Offsets, group.Requests));

            await group.CommitAsync(Reset("late"));
            Assert.Equal(("ResetExpired", Untouched), (group.Reason, group.Offsets));

            await group.CommitAsync(Reset("today", until: "2026-01-01"));
            Assert.Equal(("GroupReady", AtStart), (group.Reason, group.Offsets));
        });

    [Theory]
    [InlineData("group", "orders.v1", "offsetReset")]
    [InlineData("group", "orders.v1", "config")]
    [InlineData("external-group", Topic, "offsetReset")]
    [InlineData("external-group", Topic, "config")]
    public void Rejected_change_is_requested_rarely_and_is_not_drift(string baseline, string topic, string field) =>
        Run(async group =>
        {
            var beyondTheEnd = $$"""
                {"id": "a", "until": "2026-01-31", "topics": [{"name": "{{topic}}", "offsets": {"0": 101} }]}
                """;
            var history = new WrittenHistory(baseline).Edit(KafkaGroup.KindName, manifest =>
                manifest["spec"]![field] = JsonNode.Parse(field == "config" ? """{"typo": 1}""" : beyondTheEnd)
            );
            group.Key = history.Manifests.Keys.Single(key => key.Kind == KafkaGroup.KindName);
            await HistoryRunner.RecordAsync(history.Build(), group.Platform);
            var requests = group.Requests;

            await group.Platform.WaitAsync(TimeSpan.FromMinutes(20));

            Assert.Equal(field == "config" ? "RefusedByKafka" : "InvalidReset", group.Reason);
            Assert.InRange(group.Requests - requests, 0, 5);
            Assert.Empty(group.Platform.Events.OfType<PlatformEvent.DriftDetected>());
        });

    [Fact]
    public void Reset_waits_until_its_topic_exists() =>
        Run(async group =>
        {
            await group.PushAsync(Reset("first", topic: "refunds"));
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(2));
            Assert.Equal("InvalidReset", group.Reason);

            group.Kafka.Topics.Create("refunds", 1, replicationFactor: 1, new Dictionary<string, string>());
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(30));

            Assert.Equal(("GroupReady", 1), (group.Reason, group.Moves));
        });

    [Fact]
    public void Plan_accepts_a_reset_in_a_topic_of_the_same_commit()
    {
        var history = new WrittenHistory("group");
        var group = history.Manifests.Get(history.Manifests.Keys.Single(key => key.Kind == KafkaGroup.KindName));
        var topic = history.Manifests.Get(history.Manifests.Keys.Single(key => key.Kind == "KafkaTopic"));
        topic["metadata"]!["name"] = "refunds";
        group["spec"]!["offsetReset"] = JsonNode.Parse(
            """{"id": "first", "until": "2026-01-31", "topics": [{"name": "refunds", "to": "earliest"}]}"""
        );

        var steps = history.Commit(history.Manifests.With(group).With(topic)).Run();

        Assert.Empty(steps[^1].Problems);
        Assert.Empty(steps[^1].Events.OfType<PlatformEvent.ChangeFailed>());
    }

    [Fact]
    public void Revert_to_an_earlier_id_and_a_renamed_resource_move_nothing() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("first"));
            await group.CommitAsync(Reset("second", to: "latest"));

            await group.CommitAsync(Reset("first"));
            Assert.Equal(("first", ResetState.Applied), (group.Result!.Id, group.Result.State));
            group.Key = ResourceKey.Of(KafkaGroup.KindName, "streaming", "renamed");
            await group.CommitAsync($"groupId: {Group}, {Reset("first")}");

            Assert.Equal(("GroupReady", "100 100 100", 2), (group.Reason, group.Offsets, group.Moves));
            Assert.Equal(2, group.AuditedMoves.Distinct().Count());
        });

    [Fact]
    public void Renamed_resource_keeps_its_configuration_at_all_times() =>
        Run(async group =>
        {
            const string Spec = $"groupId: {Group}, config: {{share.auto.offset.reset: earliest}}";
            group.ClusterSpec = "allowDeletion: true";
            await group.CommitAsync(Spec);

            group.Key = ResourceKey.Of(KafkaGroup.KindName, "streaming", "renamed");
            await group.CommitAsync(Spec);

            Assert.Empty(await group.Platform.FindProblemsAsync());
            Assert.Single(group.Platform.Writes, write => write.Detail == "alter-group-config");
            await group.CommitAsync(spec: null);
            Assert.Empty(group.Kafka.Groups.Configs.All);
        });

    [Fact]
    public void Observed_cluster_gets_no_write_until_it_is_managed() =>
        Run(async group =>
        {
            var spec = $"config: {{consumer.session.timeout.ms: 50000}}, {Reset("first")}";
            group.ClusterSpec = "mode: Observe";
            await group.CommitAsync(spec);
            var requests = group.Requests;
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(15));
            Assert.Equal(("Observed", requests), (group.Reason, group.Requests));
            Assert.DoesNotContain(group.Platform.Writes, write =>
                write.Target.StartsWith("kafka/", StringComparison.Ordinal)
            );

            group.ClusterSpec = "";
            await group.CommitAsync(spec);

            Assert.Equal(("GroupReady", AtStart), (group.Reason, group.Offsets));
            Assert.Equal("50000", group.Kafka.Groups.Configs.ConfigOf(Group)["consumer.session.timeout.ms"]);
        });

    [Theory]
    [InlineData("groupPrefixes: [reader.], topicPrefixes: [legacy.]", AtStart)]
    [InlineData("groupPrefixes: [reader.], readableTopicPrefixes: [legacy.]", AtStart)]
    [InlineData("groupPrefixes: [reader.], topicPrefixes: [shop.]", Untouched)]
    [InlineData("groupPrefixes: [shop.], topicPrefixes: [legacy.]", Untouched)]
    public void Tenant_needs_a_grant_for_the_group_and_its_topics(string grant, string offsets) =>
        Run(async group =>
        {
            group.Key = ResourceKey.Of(KafkaGroup.KindName, "shop", Group);
            group.ClusterSpec = $"tenants: [{{namespaces: [shop], {grant}}}]";
            await group.CommitAsync(spec: null);

            await group.CommitAsync(Reset("first"));

            Assert.Equal(offsets, group.Offsets);
            Assert.Equal(offsets == AtStart, (await group.Platform.FindProblemsAsync()).IsEmpty);
        });

    [Fact]
    public void Group_outside_the_owned_prefixes_is_not_reset() =>
        Run(async group =>
        {
            group.ClusterSpec = "ownership: {groupPrefixes: [shop.]}";

            await group.CommitAsync(Reset("first"));

            Assert.Equal(Untouched, group.Offsets);
            Assert.Contains("NotOwned", string.Concat(await group.Platform.FindProblemsAsync()));
        });
}

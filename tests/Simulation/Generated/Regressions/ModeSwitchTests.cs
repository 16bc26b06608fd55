using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class ModeSwitchTests
{
    [Fact]
    public void Return_to_Manage_applies_what_was_committed_in_the_mode_Observe()
    {
        var steps = new WrittenHistory("external-registry")
            .Edit("ExternalSchemaRegistry", registry => registry["spec"]!["mode"] = "Observe")
            .Edit("Schema", schema => schema["spec"]!["compatibility"] = "BACKWARD_TRANSITIVE")
            .Edit("ExternalSchemaRegistry", registry => registry["spec"]!["mode"] = "Manage")
            .Run();

        var subject = steps[3].After.Get("registry/registry.test/subject/legacy.orders-value");
        Assert.Equal("BACKWARD_TRANSITIVE", subject.TextAt("compatibility"));
    }

    [Fact]
    public void Creation_of_a_missing_topic_names_the_commit_that_set_Manage()
    {
        var history = new WrittenHistory("external-observe");
        var topic = history.Manifests.Get(history.Manifests.Keys.First(key => key.Kind == "KafkaTopic"));
        topic["metadata"]!["name"] = "legacy.refunds";

        var steps = history
            .Commit(history.Manifests.With(topic))
            .Edit("ExternalKafkaCluster", cluster => cluster["spec"]!["mode"] = "Manage")
            .Run();

        var request = steps[2]
            .Events.OfType<PlatformEvent.ChangeRequested>()
            .First(found => found.Resource.Name == "legacy.refunds");
        Assert.Equal(steps[2].Commit, request.Cause.Commit.Sha);
    }

    [Fact]
    public void Refresh_of_a_Secret_does_not_report_an_observed_user_as_up_to_date()
    {
        var history = new WrittenHistory("external-manage");
        var user = history.Manifests.Get(history.Manifests.Keys.First(key => key.Kind == "KafkaUser"));
        user["metadata"]!["name"] = "legacy-billing";
        user["spec"]!["authentication"] = new JsonObject { ["type"] = "scram-sha-512" };

        history.Commit(history.Manifests.With(user));
        history.Edit("ExternalKafkaCluster", cluster => cluster["spec"]!["mode"] = "Observe");
        var matching = history.Manifests;
        user["spec"]!["quotas"] = new JsonObject { ["producerByteRate"] = "2Mi" };

        var steps = history.Commit(matching.With(user)).Commit(matching).Run();

        string ConditionsAfter(int step) =>
            steps[step].After.Get("kubernetes/KafkaUser/streaming/legacy-billing").Field("status").GetRawText();
        Assert.Contains("is only observed", ConditionsAfter(3));
        Assert.Contains("\"Blocked\"", ConditionsAfter(3));
        Assert.DoesNotContain("\"Blocked\"", ConditionsAfter(4));
    }

    [Fact]
    public void Commit_that_sets_Manage_keeps_a_removed_topic_that_was_only_observed()
    {
        var history = new WrittenHistory("external-observe");
        var topic = history.Manifests.Keys.First(key => key.Kind == "KafkaTopic");
        var cluster = history.Manifests.Get(history.Manifests.Keys.First(key => key.Kind == "ExternalKafkaCluster"));
        cluster["spec"]!["mode"] = "Manage";
        cluster["spec"]!["allowDeletion"] = true;

        var steps = history.Commit(history.Manifests.With(cluster).Without(topic)).Run();

        var deletion = steps[1].Events.OfType<PlatformEvent.ChangeRequested>().Last(found => found.Resource == topic);
        Assert.Contains(deletion.Effects, effect => effect.Describes(new ExternalEffect.KeepTopic(topic.Name)));
    }
}

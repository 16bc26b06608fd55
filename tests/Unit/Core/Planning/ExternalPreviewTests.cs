using static GitOpsKafka.Tests.Unit.Core.Planning.ExternalWorld;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>The live cluster is ready and has the mode Observe.</summary>
public sealed class ExternalPreviewTests
{
    private const string Observe = """, "mode":"Observe" """;
    private const string OneSecond = """ "config":{"retention.ms":1000} """;

    private readonly ExternalWorld _world = new ExternalWorld(Observe).Has(Cluster(Observe), Reports(drift: false));

    [Theory]
    [InlineData(true, RiskClass.DataLoss)]
    [InlineData(false, RiskClass.Safe)]
    public void Switch_to_Manage_without_Kafka_is_rated_by_the_reported_drift(bool drift, RiskClass risk)
    {
        _world.Has(Topic(OneSecond), Reports(drift)).HasInGit(Cluster("")).Topics = null;

        Assert.Equal(risk, Assert.Single(Preview().Changes).Risk);
    }

    [Fact]
    public void Switch_to_Manage_assumes_the_worst_for_a_dependent_of_unknown_state_in_another_source()
    {
        _world
            .HasInGit(Cluster(""))
            .World.Has(User(""" "acls":[] """), json =>
            {
                json["metadata"]!["labels"]!["gitopskafka.io/source"] = "b";
                json["status"]!.AsObject().Remove("conditions");
            });

        var hazard = Assert.Single(Assert.Single(Preview().Changes).Hazards);

        Assert.Equal(RiskClass.AccessLoss, hazard.Risk);
        Assert.Matches("KafkaUser/streaming/checkout.*--with-kafka", hazard.Cause);
    }

    [Fact]
    public void Switch_to_Manage_omits_the_dependents_that_match()
    {
        _world.HasTopic(("retention.ms", "1000")).Has(Topic(OneSecond), Reports(drift: false)).HasInGit(Cluster(""));

        var change = Assert.Single(Preview().Changes);

        Assert.Equal((Key, RiskClass.Safe), (change.Key, change.Risk));
    }

    [Fact]
    public void Lower_retention_in_Observe_mode_warns_about_the_switch()
    {
        _world
            .HasTopic(("retention.ms", "-1"))
            .Has(Topic(""" "config":{"retention.ms":-1} """), Reports(drift: false))
            .HasInGit(Topic(OneSecond));

        var warnings = ExternalPreview.FindDeferredRisks(Preview(), _world.World.Revision, _world.Observed);

        Assert.Matches("orders: risk of data loss from retention.ms unlimited .* is Manage", Assert.Single(warnings));
    }

    [Theory]
    [InlineData(true, "keep topic orders and its records in Kafka")]
    [InlineData(false, "leave Kafka unchanged, because it lists no topic orders")]
    public void Deletion_keeps_only_a_topic_that_exists(bool exists, string effect)
    {
        _world.World.Has(Topic(OneSecond));
        if (exists)
            _world.HasTopic();

        var change = Assert.Single(Preview().Changes);

        Assert.Equal((effect, RiskClass.Safe), (change.Effects[0].Describe(), change.Risk));
    }

    [Fact]
    public void Quotes_in_a_list_are_printed_as_quotes()
    {
        string[] acls = ["Read on \"orders\""];

        Assert.Equal("""["Read on \"orders\""]""", PlanPrinter.Print(JsonSerializer.SerializeToElement(acls)));
    }

    private static Action<JsonObject> Reports(bool drift) =>
        json =>
            json["status"]!["conditions"] = drift
                ? new JsonArray(Condition("Ready", "True", "Observed"), Condition("Blocked", "True", "DriftReportOnly"))
                : new JsonArray(Condition("Ready", "True", "Observed"));

    private Plan Preview()
    {
        var (revision, observed) = (_world.World.Revision, _world.Observed);
        return ExternalPreview.Refine(Planner.Preview(revision, observed, PlanPolicy.Default), revision, observed);
    }
}

namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

public sealed class ConnectorRenameTests
{
    private const string Source = """ "class":"FileStreamSource","config":{"topic":"letters"} """;
    private const string Sink = """ "class":"FileStreamSink","config":{"topics":"letters"} """;
    private const string GroupedSink =
        """ "class":"FileStreamSink","config":{"topics":"letters","consumer.override.group.id":"post"} """;
    private const string KeptName = """ ,"connectorName":"letters" """;

    [Theory]
    [InlineData(Source, "mail starts over without its offsets")]
    [InlineData(Sink, "the sink reads with the new consumer group connect-mail")]
    public void Rename_names_the_deletion_and_the_lost_offsets(string spec, string consequence)
    {
        var plan = new World().Has(Connector("letters", spec)).HasInGit(Connector("mail", spec)).Plan();

        Assert.Equal(
            $"skipped records from replacing connector letters ({consequence}; "
                + "set spec.connectorName to letters to resume)",
            Assert.Single(ChangeOf(plan, "mail").Hazards).ToString()
        );
        Assert.StartsWith("delete connector letters;", ChangeOf(plan, "letters").Effects[0].Describe());
        Assert.Equal(RiskClass.Availability, ChangeOf(plan, "letters").Risk);
    }

    [Theory]
    [InlineData(Source, Source + KeptName)]
    [InlineData(GroupedSink, GroupedSink)]
    [InlineData(Source, Sink)]
    public void Connector_that_keeps_the_offsets_or_has_another_class_is_safe(string before, string after)
    {
        var plan = new World().Has(Connector("letters", before)).HasInGit(Connector("mail", after)).Plan();

        Assert.Equal(RiskClass.Safe, ChangeOf(plan, "mail").Risk);
    }

    [Fact]
    public void Connector_that_is_added_beside_a_handover_is_safe()
    {
        var world = new World().Has(Connector("letters", Source)).HasInGit(Connector("mail", Source + KeptName));

        Assert.Equal(RiskClass.Safe, ChangeOf(world.HasInGit(Connector("parcels", Source)).Plan(), "parcels").Risk);
    }

    [Fact]
    public void Source_that_moves_to_another_Connect_cluster_starts_over()
    {
        var moved = Connector("mail", Source + KeptName, connect: "depot");

        var plan = new World().Has(Connector("letters", Source)).HasInGit(moved).Plan();

        Assert.Equal(
            "replacing connector letters (letters starts over without its offsets)",
            Assert.Single(ChangeOf(plan, "mail").Hazards).Cause
        );
    }

    [Fact]
    public void Renamed_mirror_names_its_connectors_and_starts_over()
    {
        var old = World.Mirror();
        var renamed = World.Desired(
            old.Manifest.Json.GetRawText().Replace("\"legacy\"", "\"modern\"", StringComparison.Ordinal)
        );

        var plan = new World().Has(old).HasInGit(renamed).Plan();

        Assert.StartsWith("replacing mirror legacy", Assert.Single(ChangeOf(plan, "modern").Hazards).Cause);
        Assert.StartsWith("delete connector legacy", ChangeOf(plan, "legacy").Effects[0].Describe());
    }

    private static Change ChangeOf(Plan plan, string name) => plan.Changes.Single(change => change.Key.Name == name);

    private static DesiredResource Connector(string name, string spec, string connect = "shop") =>
        World.Manifest("KafkaConnector", name, $$""" "connectRef":{"name":"{{connect}}"}, {{spec}} """);
}

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class RemovalEvidenceTests
{
    private static readonly RemovalEvidence Evidence = new("linked", [World.Commit.Sha], []);

    [Theory]
    [InlineData("topics/orders.yaml", true)]
    [InlineData("linked/orders.yaml", false)]
    public void Resource_that_was_applied_since_counts_as_removed_unless_its_file_is_hidden(string file, bool isRemoved)
    {
        var world = new World().Has(World.Topic(), json => json["status"]![AppliedManifest.Field]!["file"] = file);

        Assert.Equal(isRemoved, Evidence.ShowsRemovalOf(world.GetLive(World.OrdersTopic)));
    }

    [Fact]
    public void Resource_with_the_record_of_its_previous_manifest_never_counts_as_removed()
    {
        var world = new World().Has(World.Topic(), json =>
        {
            var record = json["status"]![AppliedManifest.Field]!;
            record["manifestHash"] = "previous";
            record["file"] = "topics/orders.yaml";
        });

        Assert.False(Evidence.ShowsRemovalOf(world.GetLive(World.OrdersTopic)));
    }

    [Fact]
    public void Resource_that_was_restored_without_its_status_never_counts_as_removed()
    {
        var world = new World().Has(World.Topic(), json => json.Remove("status"));

        Assert.False(Evidence.ShowsRemovalOf(world.GetLive(World.OrdersTopic)));
    }
}

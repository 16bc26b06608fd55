namespace GitOpsKafka.Tests.Unit.Compatibility;

public sealed class PublicInterfaceTests
{
    /// <summary>The blocks of changes that are now supported, so that they no longer occur.</summary>
    private static readonly string[] LiftedBlocks = ["reason MetadataMove"];

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Every_flag_key_route_metric_field_and_rule_still_exists(string name)
    {
        var recorded = await File.ReadAllLinesAsync(new Release(name).Interface);

        var missing = recorded
            .Except(LiftedBlocks)
            .Except(await PublicInterface.ListAsync(), StringComparer.Ordinal)
            .ToList();

        Assert.NotEmpty(recorded);
        Assert.True(missing.Count == 0, $"release {name} offered:\n{string.Join('\n', missing)}");
    }
}

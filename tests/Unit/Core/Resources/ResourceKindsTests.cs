namespace GitOpsKafka.Tests.Unit.Core.Resources;

public sealed class ResourceKindsTests
{
    /// <summary>The short names that kubectl also resolves on a cluster where Strimzi is installed.</summary>
    private static readonly string[] StrimziShortNames =
    [
        "k",
        "kt",
        "ku",
        "kc",
        "kctr",
        "kb",
        "kmm2",
        "kr",
        "knp",
        "sps",
    ];

    [Fact]
    public void Kind_names_are_unique_and_do_not_conflict_with_Strimzi()
    {
        var names = ResourceKinds
            .All.SelectMany(kind => kind.ShortNames.Add(kind.Singular).Add(kind.Type.Plural))
            .Concat(StrimziShortNames)
            .ToList();

        Assert.Equal(names.Distinct(), names);
    }
}

using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests which values a validation withholds from Kafka Connect, and which errors then count.</summary>
public sealed class ValidationConfigTests
{
    private static readonly ValidationConfig Config = ValidationConfig.Of(
        new ConnectorEffect.CreateConnector(
            "billing",
            ConnectorState.Running,
            new Dictionary<string, string>
            {
                ["connection.password"] = "hunter2",
                ["connection.url"] = "jdbc:postgresql://db/${env:DATABASE}",
                ["table.name.format"] = "${topic}:copy",
            }.ToImmutableSortedDictionary(StringComparer.Ordinal)
        ),
        null,
        ObservedState.Unknown
    )!;

    [Fact]
    public void References_and_literal_secrets_are_withheld() =>
        Assert.Equal("table.name.format", Assert.Single(Config.WithoutSecrets.Keys));

    [Theory]
    [InlineData("table.name.format", true, true)]
    [InlineData("topics", true, true)]
    [InlineData("connection.url", true, false)]
    [InlineData("table.name.format", false, false)]
    public void Error_counts_only_if_no_secret_could_fix_it(string key, bool isAlone, bool applies) =>
        Assert.Equal(
            applies,
            Config.AppliesWithSecrets(new ConnectorConfigError(key, "") { IsAboutKeyAlone = isAlone })
        );

    [Fact]
    public void Alias_that_Connect_resolved_is_not_shown() =>
        Assert.Equal("transforms", Config.NameOf(new ConnectorConfigError("transforms.hunter2.type", "")));
}

using GitOpsKafka.Core.Kinds.Clusters.Quotas;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class QuotaRisksTests
{
    private const string Default = """{"clientId": "<default>", "producerByteRate": "1Mi"}""";
    private const string Fast = """{"clientId": "etl", "producerByteRate": "9Mi"}""";
    private const string Slow = """{"clientId": "etl", "producerByteRate": "1Ki"}""";

    [Theory]
    [InlineData("", Default, true)]
    [InlineData(Fast, Slow, true)]
    [InlineData($"{Default},{Fast}", Default, true)]
    [InlineData(Slow, Fast, false)]
    [InlineData(Default, "", false)]
    [InlineData($"{Default},{Slow}", Default, false)]
    [InlineData($"{Default},{Fast}", $"{Fast},{Default}", false)]
    public void Change_is_a_risk_if_a_client_can_get_a_lower_limit(string before, string after, bool isRisk) =>
        Assert.Equal(isRisk, QuotaRisks.Between(Parse(before), Parse(after)).Any());

    private static ClientQuota[] Parse(string entries) =>
        JsonSerializer.Deserialize<ClientQuota[]>($"[{entries}]", ResourceJson.Options)!;
}

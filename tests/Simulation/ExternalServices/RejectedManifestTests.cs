using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

public sealed class RejectedManifestTests : ServiceScenario
{
    private const string Denial = "deletions are not allowed here";

    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalSchemaRegistry/streaming/legacy");

    [Theory]
    [InlineData(403)]
    [SoakData(422)]
    public void Rejection_by_the_api_server_is_in_the_status_until_the_commit_is_reverted(int code) =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy));
            Platform.Environment.Kubernetes.UseAdmission(review => DenyDeletions(review, code));

            await CommitAsync(Service(Legacy, "allowDeletion: true"));
            await Platform.WaitAsync(minutes: 3);

            var finding = Assert.Single(ResourceFindings.Of((await Platform.FindAsync(Legacy))!));
            Assert.Equal("ManifestRejected", finding.Reason);
            Assert.Contains(Denial, finding.Message);
            await AssertReasonAsync(Legacy, "Ready", "Connected");

            await CommitAsync(Service(Legacy));
            await Platform.WaitAsync(minutes: 1);
            Assert.Empty(ResourceFindings.Of((await Platform.FindAsync(Legacy))!));
        });

    private static byte[] DenyDeletions(ReadOnlyMemory<byte> review, int code)
    {
        var request = JsonNode.Parse(review.Span)!["request"]!;
        var response = new JsonObject
        {
            ["uid"] = (string?)request["uid"],
            ["allowed"] = (bool?)request["object"]?["spec"]?["allowDeletion"] != true,
            ["status"] = new JsonObject { ["code"] = code, ["message"] = Denial },
        };
        return JsonSerializer.SerializeToUtf8Bytes(new JsonObject { ["response"] = response });
    }
}

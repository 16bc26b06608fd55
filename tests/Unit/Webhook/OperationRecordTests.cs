using System.Buffers;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class OperationRecordTests
{
    private const string Approval = """ "gitopskafka.io/approve": "1" """;
    private const string Cancellation = """ "gitopskafka.io/cancel": "true" """;

    [Fact]
    public void Approval_gets_the_authenticated_user()
    {
        var review = Encoding.UTF8.GetBytes(Update(RecordOf(Approval)));

        var response = AdmissionReviewer.ReviewForDefaults(new ReadOnlySequence<byte>(review)).ResponseJson();

        Assert.Equal(
            """[{"op":"add","path":"/metadata/annotations/gitopskafka.io~1approved-by","value":"1:ada"}]""",
            JsonNode.Parse(response.GetProperty("patch").GetBytesFromBase64())!.ToJsonString()
        );
    }

    [Fact]
    public void Cancellation_gets_the_authenticated_user()
    {
        var review = Encoding.UTF8.GetBytes(Update(RecordOf(Cancellation)));

        var response = AdmissionReviewer.ReviewForDefaults(new ReadOnlySequence<byte>(review)).ResponseJson();

        Assert.Equal(
            """[{"op":"add","path":"/canceledBy","value":"ada"}]""",
            JsonNode.Parse(response.GetProperty("patch").GetBytesFromBase64())!.ToJsonString()
        );
    }

    [Theory]
    [InlineData(Approval, "1:ada")]
    [InlineData(Cancellation, "ada")]
    public void Field_manager_of_a_worker_does_not_hide_the_user(string decision, string recorded)
    {
        var json = JsonNode.Parse(Update(RecordOf(decision)))!;
        json["request"]!["options"] = new JsonObject { ["fieldManager"] = "gitopskafka-script" };
        var review = Encoding.UTF8.GetBytes(json.ToJsonString());

        var response = AdmissionReviewer.ReviewForDefaults(new ReadOnlySequence<byte>(review)).ResponseJson();

        var patch = JsonNode.Parse(response.GetProperty("patch").GetBytesFromBase64())!;
        Assert.Equal(recorded, (string?)patch[0]!["value"]);
    }

    [Theory]
    [InlineData(Cancellation, "ada", true)]
    [InlineData(Cancellation, "bob", false)]
    [InlineData("", "ada", false)]
    public void User_may_name_only_their_own_cancellation(string annotations, string user, bool isAllowed)
    {
        var updated = JsonNode.Parse(RecordOf(annotations))!;
        updated["canceledBy"] = user;

        Assert.Equal(isAllowed, Reviews.Submit(Update(updated.ToJsonString())).IsAllowed());
    }

    [Theory]
    [InlineData("1:ada", "Waiting", true)]
    [InlineData("1:bob", "Waiting", false)]
    [InlineData("1:ada", "Succeeded", false)]
    public void User_may_write_only_their_own_decision(string user, string phase, bool isAllowed)
    {
        var updated = RecordOf($"""{Approval}, "gitopskafka.io/approved-by": "{user}" """, phase);

        Assert.Equal(isAllowed, Reviews.Submit(Update(updated)).IsAllowed());
    }

    [Theory]
    [InlineData("ada", false)]
    [InlineData("system:serviceaccount:gitopskafka:gitopskafka-worker", true)]
    public void Only_a_worker_may_create_a_record(string user, bool isAllowed) =>
        Assert.Equal(
            isAllowed,
            Reviews.Submit(Adapt(Reviews.Create(RecordOf(""), "KafkaOperation"), user)).IsAllowed()
        );

    [Fact]
    public void User_cannot_assign_a_record_to_another_resource()
    {
        var updated = RecordOf("")
            .Replace("\"annotations\"", """ "labels": {"gitopskafka.io/resource-uid": "u"}, "annotations" """);

        Assert.False(Reviews.Submit(Update(updated)).IsAllowed());
    }

    [Fact]
    public void User_cannot_set_the_parameters_of_a_record()
    {
        var updated = JsonNode.Parse(RecordOf(""))!;
        updated["spec"]!["parameters"] = JsonNode.Parse("""{"connectorOffsets": {"id": "first", "action": "reset"}}""");

        Assert.False(Reviews.Submit(Update(updated.ToJsonString())).IsAllowed());
    }

    private static string Update(string updated) =>
        Adapt(Reviews.Update(RecordOf(""), updated, "KafkaOperation"), "ada");

    private static string Adapt(string review, string user) =>
        review
            .Replace("\"gitopskafka.io\"", "\"operations.gitopskafka.io\"", StringComparison.Ordinal)
            .Replace("\"ada\"", $"\"{user}\"", StringComparison.Ordinal);

    private static string RecordOf(string annotations, string phase = "Waiting") =>
        $$"""{"metadata": {"annotations": { {{annotations}} } }, "spec": {}, "status": {"phase": "{{phase}}"} }""";
}

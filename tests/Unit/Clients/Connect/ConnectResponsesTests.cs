using System.Net;
using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Core.Kinds.Connect;

namespace GitOpsKafka.Tests.Unit.Clients.Connect;

public sealed class ConnectResponsesTests
{
    private static readonly ResourceKey Shop = ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop");

    [Fact]
    public void Connectors_are_parsed_with_their_configuration_and_tasks()
    {
        var view = ConnectResponses.ReadConnectors(
            JsonElement.Parse(
                """
                {"letters": {
                  "status": {"name": "letters", "connector": {"state": "RUNNING", "worker_id": "10.0.0.1:8083"},
                    "tasks": [{"id": 1, "state": "FAILED", "worker_id": "10.0.0.2:8083", "trace": "java.io.IOException: no such file\n\tat org.example.Task"}, {"id": 0, "state": "RUNNING", "worker_id": "10.0.0.1:8083"}], "type": "source"},
                  "info": {"name": "letters", "config": {"connector.class": "FileStreamSource", "name": "letters"}, "tasks": [], "type": "source"} } }
                """
            )
        )["letters"];

        Assert.Equal("FileStreamSource", view.Config["connector.class"]);
        Assert.Equal([0, 1], view.Tasks.Select(task => task.Id));
        Assert.Equal("task 1 has failed: java.io.IOException: no such file", view.Failure);
        Assert.False(view.IsSettled);
    }

    /// <summary>The trace of every failed task starts with the same text, so only the cause is informative.</summary>
    [Fact]
    public void Task_failure_includes_the_root_cause_and_redacts_passwords()
    {
        var view = ConnectResponses.ReadConnectors(
            JsonElement.Parse(
                """
                {"orders": {
                  "status": {"connector": {"state": "RUNNING"}, "tasks": [{"id": 0, "state": "FAILED",
                    "trace": "ConnectException: Exiting WorkerSinkTask due to unrecoverable exception.\n\tat org.example.Task\nCaused by: ConnectException: cannot write\n\tat org.example.Writer\nCaused by: SQLException: no route to jdbc:mysql://shop:hunter2@db/shop?user=shop&password=hunter3&ssl=true\n\t... 10 more\n"}]},
                  "info": {"config": {"name": "orders"}} } }
                """
            )
        )["orders"];

        Assert.Equal(
            "ConnectException: Exiting WorkerSinkTask due to unrecoverable exception. Caused by: "
                + "SQLException: no route to "
                + "jdbc:mysql://shop:<redacted>@db/shop?user=shop&password=<redacted>&ssl=true",
            view.Tasks[0].Error
        );
    }

    /// <summary>Searching the whole message for passwords would take hours.</summary>
    [Fact]
    public void Huge_message_is_truncated_without_exposing_part_of_a_password()
    {
        var message = string.Concat(Enumerable.Repeat("://:", 5_000_000));

        var rejection = ConnectResponses.ToException(
            $"{Shop}",
            HttpStatusCode.BadRequest,
            Encoding.UTF8.GetBytes($$"""{"message": "no route to {{message}}"}"""),
            new Dictionary<string, string>()
        );

        Assert.Equal(
            "the workers of KafkaConnect/streaming/shop returned HTTP 400: no route to ://:<redacted>@",
            rejection.Message
        );
    }

    /// <summary>During a rebalance, Connect workers respond to almost every request with 409.</summary>
    [Theory]
    [InlineData(HttpStatusCode.BadRequest, true)]
    [InlineData(HttpStatusCode.Conflict, false)]
    [InlineData(HttpStatusCode.NotFound, false)]
    [InlineData(HttpStatusCode.InternalServerError, false)]
    public void Only_a_bad_request_is_a_permanent_rejection(HttpStatusCode status, bool isRejection)
    {
        var rejection = ConnectResponses.ToException(
            $"{Shop}",
            status,
            Encoding.UTF8.GetBytes("""{"error_code": 400, "message": "Connector config is invalid"}"""),
            new Dictionary<string, string>()
        );

        Assert.Equal(
            (
                isRejection,
                (int)status,
                $"the workers of KafkaConnect/streaming/shop returned HTTP {(int)status}: Connector config is invalid"
            ),
            (rejection.IsRejection, rejection.Code, rejection.Message)
        );
    }
}

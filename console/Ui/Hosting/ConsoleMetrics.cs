using System.Diagnostics.Metrics;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>The metrics of the console process. No label contains a user or a resource. Thread-safe.</summary>
internal sealed class ConsoleMetrics
{
    private readonly Counter<long> _requests;
    private readonly Counter<long> _logins;
    private readonly Counter<long> _reviews;

    public ConsoleMetrics(IMeterFactory meters)
    {
        var meter = meters.Create("GitOpsKafka.Console");
        _requests = meter.CreateCounter<long>(
            "gitopskafka.console.requests",
            description: "Requests that the console has completed, by HTTP status."
        );
        _logins = meter.CreateCounter<long>(
            "gitopskafka.console.logins",
            description: "Browser logins to the console."
        );
        _reviews = meter.CreateCounter<long>(
            "gitopskafka.console.access_reviews",
            description: "SubjectAccessReviews that the console has sent."
        );
    }

    public void RecordRequest(int status) => _requests.Add(1, new KeyValuePair<string, object?>("code", status));

    public void RecordLogin(bool hasSucceeded) => _logins.Add(1, Result(hasSucceeded ? "success" : "failure"));

    /// <param name="result"><c>allowed</c>, <c>denied</c> or <c>error</c>.</param>
    public void RecordReview(string result) => _reviews.Add(1, Result(result));

    private static KeyValuePair<string, object?> Result(string value) => new("result", value);
}

using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Demo;

/// <summary>Shows the progress of the demo to the user, together with the events of the audit log.</summary>
internal interface IDemoTimeline
{
    /// <summary>All events that have been shown so far.</summary>
    IReadOnlyList<EventEnvelope> Events { get; }

    void BeginStep(int number, string title);

    /// <summary>Shows the command with which a user would do what the demo does next.</summary>
    void WriteCommand(string commandLine);

    void Write(string text, StatusLevel level = StatusLevel.Neutral);

    void WriteChanges(IEnumerable<ChangeSummary> changes);

    void WriteSummary(AuditLogReport report);

    /// <summary>Shows an expectation and whether it was met.</summary>
    /// <exception cref="DemoFailedException">The expectation was not met.</exception>
    void Expect(bool condition, string expectation);
}

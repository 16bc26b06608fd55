using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Observation.Connectors;

public sealed record ConnectorTask
{
    [ListKey, Required, Description("Task ID, starting at 0.")]
    public int Id { get; init; }

    [Description("Task state that Kafka Connect reports, such as RUNNING or FAILED.")]
    public string State { get; init; } = "";

    [Description("Address of the worker that runs the task.")]
    public string? Worker { get; init; }

    [Description("Error message and cause of the task failure.")]
    public string? Error { get; init; }
}

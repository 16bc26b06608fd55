namespace GitOpsKafka.Tests.Architecture;

/// <summary>The part of the worker that starts the controllers and delivers requests to them.</summary>
internal static class WorkerHost
{
    public const string Root = "GitOpsKafka.Worker";

    public static string[] Folders { get; } = ["Consuming", "Downloads", "EventClusters", "Setup"];

    public static bool Contains(string @namespace) =>
        @namespace.Split('.') is ["GitOpsKafka", "Worker", var folder, ..] && Folders.Contains(folder);
}

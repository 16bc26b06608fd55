namespace GitOpsKafka.Worker.Topics;

/// <summary>Lets a backup finish its work on a topic before the topic is deleted.</summary>
internal interface ITopicDeletionGuard
{
    /// <returns>The result of the step; null if the topic may be deleted now.</returns>
    Task<StepResult?> AwaitForTopicAsync(DeleteRun run, CancellationToken cancellationToken);
}

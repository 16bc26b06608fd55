namespace GitOpsKafka.Core.Status;

/// <summary>The reason why a pod does not run, and what the user can do about it. Immutable.</summary>
/// <param name="Reason">The reason for a condition that reports only this problem.</param>
/// <param name="Cause">A clause that names the pod. It contains no value that changes while the problem lasts.</param>
/// <param name="NextStep">An imperative clause.</param>
public sealed record PodProblem(string Reason, string Cause, string NextStep)
{
    /// <summary>Returns the message of a condition that reports only this problem.</summary>
    public string Describe() => $"{Cause}; {NextStep}";
}

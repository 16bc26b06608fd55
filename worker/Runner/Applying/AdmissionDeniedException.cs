namespace GitOpsKafka.Worker.Runner.Applying;

/// <summary>
/// Thrown when the API server rejects a GitOpsKafka resource as invalid. Unlike other rejections, this one may be
/// temporary. The commit as a whole is valid, but the webhook validates each resource against the live ones, and other
/// changes of the same commit may not be applied yet.
/// </summary>
internal sealed class AdmissionDeniedException(KubernetesApiException rejection)
    : Exception(rejection.Message, rejection)
{
    public string Reason { get; } = rejection.Reason;
}

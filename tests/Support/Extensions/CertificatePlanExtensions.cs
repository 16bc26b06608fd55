using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Support;

internal static class CertificatePlanExtensions
{
    extension(CertificatePlan plan)
    {
        /// <summary>Whether there is nothing to do and nothing to wait for.</summary>
        public bool IsSettled =>
            plan is { Step: null, NodesToReload.IsEmpty: true, Problems.IsEmpty: true, NodesToRestart.IsEmpty: true };
    }
}

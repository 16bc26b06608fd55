using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Simulation.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>The faults of the product that are not fixed yet. A campaign prints them instead of failing.</summary>
internal static class KnownFaults
{
    private static readonly (Regex Failure, string Description)[] All =
    [
        (
            new Regex(@"^(revert|fresh installation): ConfigMap data\.start\.sh differs.*there is no JMX exporter"),
            "After the removal of jmxExporterJar, the pods download no exporter until their version or configuration changes."
        ),
    ];

    /// <summary>Returns the description of the fault that explains a failure, or null if none does.</summary>
    public static string? Explain(Failure failure) =>
        All.Where(fault => fault.Failure.IsMatch($"{failure}")).Select(fault => fault.Description).FirstOrDefault();
}

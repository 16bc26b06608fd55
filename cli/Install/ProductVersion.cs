using System.Reflection;

namespace GitOpsKafka.Cli.Install;

/// <summary>The version of this program, as recorded by the build.</summary>
internal static class ProductVersion
{
    private static readonly string[] Parts = (
        typeof(ProductVersion)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
            ?.InformationalVersion
        ?? "0.0.0"
    ).Split('+', 2);

    /// <summary>The semantic version, such as <c>1.2.3</c>.</summary>
    public static string Number => Parts[0];

    /// <summary>The commit that the program was built from, or null if the build did not record it.</summary>
    public static string? Commit => Parts.Length > 1 ? Parts[1] : null;
}

using System.Runtime.InteropServices;

namespace GitOpsKafka.Tests.Integration.Packaging;

/// <summary>Installs and runs the .NET tool as a user does, in a folder outside the checkout.</summary>
internal static class InstalledTool
{
    /// <summary>The environment for the .NET SDK and for programs that need the .NET runtime.</summary>
    public static readonly Dictionary<string, string?> DotnetEnvironment = new(StringComparer.Ordinal)
    {
        // The launcher of a tool searches only the default location otherwise.
        ["DOTNET_ROOT"] = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory()),
        // A build process that outlives the command would keep its output open.
        ["MSBUILDDISABLENODEREUSE"] = "1",
    };

    /// <summary>
    /// Installs the tool from a folder of packages and runs its demo, which loads both LibGit2Sharp and librdkafka.
    /// </summary>
    public static async Task<ToolRun> InstallAndRunDemoAsync(string packages, CancellationToken cancellationToken)
    {
        using var folder = new TempFolder("tool");
        var tools = folder.File("tools");
        var installation = await ToolRun.RunAsync(
            "dotnet",
            ["tool", "install", "gitopskafka", "--tool-path", tools, "--source", packages, "--prerelease"],
            cancellationToken,
            DotnetEnvironment,
            folder.Path
        );
        installation.EnsureSuccess();
        var program = Path.Combine(tools, "gitopskafka");
        return await ToolRun.RunAsync(program, ["demo"], cancellationToken, DotnetEnvironment, folder.Path);
    }
}

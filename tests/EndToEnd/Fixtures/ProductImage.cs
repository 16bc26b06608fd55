namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The container image of GitOpsKafka, assembled from the programs under test.</summary>
internal static class ProductImage
{
    public const string Repository = "gitopskafka";

    /// <summary>The default tag of the chart and of <c>manifests/install</c>.</summary>
    public const string Tag = "0.3.0";

    /// <summary>Builds the image and loads it on every node.</summary>
    public static async Task LoadAsync(NodeCluster cluster)
    {
        using var folder = new TempFolder("image");
        var programs = Checkout.PublishedFolder ?? await PublishAsync(folder.File("published"));
        await cluster.LoadProductImageAsync(Tag, programs, CancellationToken.None);
    }

    private static async Task<string> PublishAsync(string folder)
    {
        var configuration = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;
        var run = await ToolRun.RunAsync(
            "dotnet",
            ["publish", "cli", "--configuration", configuration, "--no-build", "--output", folder, "-nodeReuse:false"],
            CancellationToken.None,
            folder: Checkout.Root
        );
        run.EnsureSuccess();
        return folder;
    }
}

using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace GitOpsKafka.Benchmarks.Backups;

/// <summary>Uploads finished files to the S3 server, whose CPU time any backup to it must spend too.</summary>
internal sealed class PlainUploader(SeaweedServer server) : IDisposable
{
    private const int ConcurrentUploads = 4;

    private readonly AmazonS3Client _client = new(
        new BasicAWSCredentials(server.AccessKeyId, server.SecretAccessKey),
        new AmazonS3Config
        {
            ServiceURL = server.Endpoint,
            ForcePathStyle = true,
            // With the default of 8 KiB, the system calls would make this floor slower than a backup.
            BufferSize = 256 * 1024,
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
        }
    );

    public Task UploadAsync(string folder, string prefix, CancellationToken cancellationToken)
    {
        var files = Directory.GetFiles(folder, "*", SearchOption.AllDirectories);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = ConcurrentUploads,
            CancellationToken = cancellationToken,
        };
        return Parallel.ForEachAsync(files, options, async (file, token) =>
        {
            var request = new PutObjectRequest
            {
                BucketName = server.Bucket,
                Key = $"{prefix}/{Path.GetRelativePath(folder, file)}",
                FilePath = file,
                UseChunkEncoding = false,
            };
            await _client.PutObjectAsync(request, token);
        });
    }

    public void Dispose() => _client.Dispose();
}

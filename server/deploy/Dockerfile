# docker build -f server/deploy/Dockerfile -t faultline .
# docker run -d --name faultline -p 3000:3000 -p 3000:3000/udp -v faultline:/data -e PUBLIC_URL=http://ADDRESS:3000 faultline
# docker exec faultline faultline key    # shows the link that lets a teacher's browser start classes
# Do not run the server with -t: it would print that link to a terminal, which Docker logs.
FROM node:24-bookworm-slim AS build
WORKDIR /build
COPY . .
RUN npm ci && npm pack

FROM node:24-bookworm-slim
# A larger young generation means fewer garbage collections, each of which delays heartbeats.
ENV NODE_ENV=production DATA_DIR=/data NODE_OPTIONS=--max-semi-space-size=64
COPY --from=build /build/faultline-*.tgz /tmp/
RUN npm install --global /tmp/faultline-*.tgz && npm cache clean --force
RUN install -d -o 1000 -g 1000 /data
USER 1000:1000
VOLUME /data
EXPOSE 3000/tcp 3000/udp
HEALTHCHECK --start-period=30s CMD ["faultline", "healthy"]
CMD ["faultline"]
